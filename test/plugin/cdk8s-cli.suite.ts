import { spawnSync } from 'child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { toolProgram } from '../../projenrc/tools';
import { compiledInto, ENVIRONMENT } from '../cli/compiled';
import { temporaryFolder } from '../cli/fake';

// The real cdk8s-cli loads the plugin as for a user: from cdk8s.yaml, by the path of a folder.

const ROOT = join(__dirname, '..', '..');
const folder = temporaryFolder();

function synth(readiness: string) {
  const at = (...path: string[]) => join(folder(), ...path);
  mkdirSync(at('plugin'));
  compiledInto(at('plugin'));
  writeFileSync(at('plugin', 'index.js'), "module.exports = require('./lib/library');\n");
  writeFileSync(
    at('main.js'),
    `
const { ApiObject, App, Chart } = require('${ROOT}/node_modules/cdk8s');
const app = new App();
const chart = new Chart(app, 'shop', { disableResourceNameHashes: true });
new ApiObject(chart, 'peers', {
  apiVersion: 'v1', kind: 'Service', metadata: { name: 'db-peers' },
  spec: { clusterIP: 'None', selector: { app: 'db' }, ports: [{ port: 5432 }], publishNotReadyAddresses: true },
});
new ApiObject(chart, 'db', {
  apiVersion: 'apps/v1', kind: 'StatefulSet',
  metadata: { name: 'db', annotations: { 'cdk8s-stateful/readiness': '${readiness}' } },
  spec: {
    serviceName: 'db-peers', replicas: 3, selector: { matchLabels: { app: 'db' } },
    template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'db', image: 'db:1' }] } },
  },
});
app.synth();
`,
  );
  writeFileSync(
    at('cdk8s.yaml'),
    `
language: typescript
app: node main.js
validations:
  - package: ./plugin
    version: 0.0.0
    class: StatefulValidation
    properties: { scenarios: [bootstrap] }
`,
  );
  const ran = spawnSync(
    process.execPath,
    [toolProgram('cdk8s', 'cdk8s'), 'synth', '--validation-reports-output-file', 'validation.json'],
    {
      cwd: folder(),
      encoding: 'utf8',
      env: ENVIRONMENT,
    },
  );
  return { ...ran, reports: JSON.parse(readFileSync(at('validation.json'), 'utf8')).reports };
}

test('cdk8s synth fails with the counterexample where a guarantee is refuted', () => {
  const { status, stdout, reports } = synth('majority');
  expect(status).toBe(2);
  expect(stdout).toContain('rule     boot/completes');
  expect(stdout).toContain('(construct shop/db)');
  expect(reports[0].violations[0]).toMatchObject({
    ruleName: 'boot/completes',
    violatingConstructs: [{ resourceName: 'db', constructPath: 'shop/db' }],
  });
});

test('cdk8s synth succeeds where all is proved', () => {
  const { status, stdout, reports } = synth('self');
  expect(stdout).not.toContain('FAILED');
  expect(reports[0]).toMatchObject({ violations: [], summary: { status: 'success' } });
  expect(status).toBe(0);
});
