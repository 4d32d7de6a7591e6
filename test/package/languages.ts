import { emptyFolder, ROOT } from './packed';
import { succeed } from './shell';
import { toolProgram } from '../../projenrc/tools';

/**
 * Builds the package for a language from the last compiled code, and returns the folder with the result. `others` are packages to build first.
 */
export function build(language: 'python' | 'go' | 'java', ...others: string[]): string {
  const folder = emptyFolder();
  // Go compiles the module together with the program that uses it, which resolves the dependencies.
  const settings = [
    '--target',
    language,
    '--outdir',
    folder,
    '--no-npmignore',
    ...(language === 'go' ? ['--code-only'] : []),
  ];
  succeed(toolProgram('jsii', 'jsii-pacmak'), [...settings, ...others, '.'], ROOT);
  return `${folder}/${language}`;
}
