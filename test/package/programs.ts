import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { ROOT } from './packed';
import { succeed } from './shell';
import { snippet } from '../docs/manual';

/** The manual's program for a laptop. It synthesizes into dist/. */
export const TYPESCRIPT = snippet('how-to/run-on-your-platform', 'import ');

/** The same program as a CommonJS module. */
export const COMMON_JS = TYPESCRIPT.replace(/^import (\{.*\}) from ('.*');$/gm, 'const $1 = require($2);');

/** The program that docs/how-to/install.md shows in Python, Java and Go. */
export const TRANSLATED = `
const { App, Chart, Size } = require('cdk8s');
const { Cpu, Deployment } = require('cdk8s-plus-28');
const { Engine, StatefulDatabase } = require('cdk8s-stateful');

const app = new App();
const chart = new Chart(app, 'shop');
const resources = { cpu: { request: Cpu.millis(100) } };
const api = new Deployment(chart, 'api', { containers: [{ image: 'shop:42', resources }] });
const db = new StatefulDatabase(chart, 'db', {
  engine: Engine.postgresql({ version: '17' }),
  replicas: 1,
  storage: Size.gibibytes(10),
});
db.addDatabase('shop').connect(api, { url: 'DATABASE_URL' });
app.synth();
`;

/** The file that the program writes. */
export const SYNTHESIZED = 'dist/shop.k8s.yaml';

/**
 * The expected manifest: synthesized in this repository, with the compiled library and the peer versions in the lock
 * file.
 */
export function expectedManifest(program: string = COMMON_JS): string {
  const folder = join(ROOT, 'dist/reference');
  mkdirSync(folder, { recursive: true });
  try {
    writeFileSync(join(folder, 'main.js'), program);
    succeed(process.execPath, ['main.js'], folder);
    return readFileSync(join(folder, SYNTHESIZED), 'utf8');
  } finally {
    rmSync(folder, { recursive: true });
  }
}
