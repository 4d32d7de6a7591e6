import { readdirSync } from 'fs';
import { join } from 'path';
import * as cdk8s from 'cdk8s';
import * as ts from 'typescript';
import * as library from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { policiesBeside } from '../../src/library/charts';
import { applicationIn } from '../applications/application';

const SOURCES: { readonly [name: string]: string } = {
  'cdk8s-stateful': '../../src',
  'cdk8s-stateful/jest': '../../src/jest',
};

/**
 * Runs TypeScript from a page against the sources of the library.
 *
 * @param given values for the names that the text uses and does not declare
 */
export function runProgram(program: string, given: object = {}): void {
  const compilerOptions = { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 };
  const { outputText, diagnostics } = ts.transpileModule(program, { compilerOptions, reportDiagnostics: true });
  expect(diagnostics!.map(({ messageText }) => messageText)).toEqual([]);
  const modules = (name: string) => jest.requireActual(SOURCES[name] ?? name);
  new Function('require', 'exports', 'given', `with (given) {\n${outputText}\n}`)(modules, {}, given);
}

/** The objects of a program without imports. It gets the names that the pages take for granted. */
export function synthesized(program: string, namespace = 'shop'): any[] {
  const app = new cdk8s.App();
  const chart = new cdk8s.Chart(app, 'shop', { namespace });
  const backups = kplus.PersistentVolumeClaim.fromClaimName(chart, 'claim', 'backups');
  const bucket = library.Bucket.s3({ name: 'shop-backups', region: 'eu-central-1', secretName: 'store' });
  runProgram(program, {
    ...cdk8s,
    ...kplus,
    ...library,
    app,
    chart,
    backups,
    bucket,
    application: applicationIn(chart),
  });
  return [...policiesBeside(chart), ...chart.toJson()];
}

/** The same for any program of a page. One with imports writes `dist` in the present folder. */
export function objectsOfProgram(text: string): any[] {
  if (!text.startsWith('import ')) return synthesized(text);
  // workload.test.ts has that proof.
  runProgram(text.replace('Proof.inSynth(app);', ''));
  return readdirSync('dist').flatMap((file) => cdk8s.Yaml.load(join('dist', file)));
}
