import * as ts from 'typescript';

const SOURCES: { readonly [name: string]: string } = { 'cdk8s-stateful': '../../src', 'cdk8s-stateful/jest': '../../src/jest' };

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
