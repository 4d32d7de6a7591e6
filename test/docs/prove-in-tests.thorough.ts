import { join } from 'path';
import ts from 'typescript';
import { snippet, snippets } from './manual';

const ROOT = join(__dirname, '../..');

test('the example of tests compiles with the options that its page names', () => {
  const { compilerOptions } = JSON.parse(snippet('how-to/prove-in-tests', 'tsconfig.json'));
  const { options } = ts.convertCompilerOptionsFromJson(
    {
      ...compilerOptions,
      strict: true,
      skipLibCheck: true,
      target: 'es2022',
      module: 'node16',
      paths: { 'cdk8s-stateful': ['./src/index.ts'], 'cdk8s-stateful/jest': ['./src/jest/index.ts'] },
    },
    ROOT,
  );
  const file = join(ROOT, 'test', 'example.ts');
  const host = ts.createCompilerHost(options);
  const { readFile } = host;
  host.readFile = (name) =>
    name === file
      ? snippets('how-to/prove-in-tests', 'typescript')
          .map(({ text }) => text)
          .join('')
      : readFile(name);
  const program = ts.createProgram([file], { ...options, pathsBasePath: ROOT }, host);
  const errors = program.getSemanticDiagnostics(program.getSourceFile(file));
  expect(errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))).toEqual([]);
});
