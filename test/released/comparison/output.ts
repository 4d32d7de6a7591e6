import { App } from 'cdk8s';
import { createStage, Library, Program } from './synthesis';

/** A program's objects with the order of their keys, the paths of its constructs, its warnings and its error, as text. */
export function outputOf(program: Program, library: Library): string {
  const lines: string[] = [];
  const warnings = jest.spyOn(process, 'emitWarning').mockImplementation((text) => lines.push(`warning: ${text}`));
  try {
    const app = new App();
    program.run(createStage(app, 'production', library, 'as written'));
    for (const chart of app.charts) lines.push(JSON.stringify(chart.toJson(), undefined, 1));
    lines.push(
      ...app.node
        .findAll()
        .map(({ node }) => node.path)
        .sort(),
    );
  } catch (error) {
    lines.push(`error: ${(error as Error).message}`);
  } finally {
    warnings.mockRestore();
  }
  return lines.join('\n');
}
