import type { Exporter } from '../../src/export/exporter';
import { promela } from '../../src/export/promela';
import { smt } from '../../src/export/smt';
import { tla } from '../../src/export/tla';
import { exploredProblem, type ExploredProblemOptions } from '../../src/prove/question/explored-problem';
import { read, web } from '../prove/manifests';

const WINDOW = 'every replica count';
const exported = (exporter: Exporter, spec: string, options: ExploredProblemOptions): string =>
  exporter({
    ...exploredProblem(read(web(spec, { replicas: 2 })), { scenario: WINDOW, ...options }),
    name: 'model',
    version: '0.0.0',
  }).text;

test('what SMT-LIB does not say of a Parallel set from 1.37 on, the version and the formats that it names do', () => {
  const parallel = 'podManagementPolicy: Parallel';
  expect(() => exported(smt, parallel, { kubernetes: '1.37' })).toThrow(
    /: write --kubernetes 1\.36, or choose --promela or --tla$/,
  );
  expect(exported(smt, parallel, { kubernetes: '1.36' })).toContain('(check-sat)');
  expect(exported(promela, parallel, { kubernetes: '1.37' })).toContain('init');
  expect(exported(tla, parallel, { kubernetes: '1.37' })).toContain('MODULE model');
});

test.each([
  ['SMT-LIB', smt],
  ['Promela', promela],
  ['TLA+', tla],
])('%s has no Recreate, and says so', (format, exporter) => {
  const options = { kubernetes: '1.37', featureGates: { StatefulSetRecreateStrategy: true } };
  expect(() => exported(exporter, 'updateStrategy: {type: Recreate}', options)).toThrow(
    `no ${format} model is written, because it would leave something out: updateStrategy is Recreate, which \`prove\` covers and no export does`,
  );
});
