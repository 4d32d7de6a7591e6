/** The cdk8s apps that a command would overlook, because it finds none of their manifests. */
import { type App, appsIn, declares, hasManifests, synthesisCommand } from './apps';
import { commandInFolder } from './synthesize';
import type { Diagnostic } from '../../manifest/diagnostic';
import { diskFrom, filesOn } from '../disk';
import type { InputFile } from '../files';
import { searchableText } from '../units/file-content';
import { notSynthesized } from '../units/left-out';
import { withSlashes } from '../units/paths';

/** Whether its output folder has manifests. A synthesis that fails can leave that folder empty. */
export const hasOutput = (app: App, root = '.'): boolean =>
  hasManifests(app, filesOn(diskFrom(root), app.output).filesBelow(app.output));

/** @param files the manifests that were read, and the files that may declare an app */
export function findUnsynthesized(files: readonly InputFile[]): Diagnostic[] {
  const names = files.map(({ path }) => withSlashes(path));
  const declarations = new Map<string, string>();
  for (const [index, name] of names.entries()) {
    if (declares(name)) declarations.set(name, searchableText(files[index].bytes));
  }
  return appsIn({ names, declarations }).flatMap((app) => {
    if (app.syntaxError !== undefined) return notSynthesized(app, app.syntaxError, 'correct that file');
    if (hasManifests(app, names) || hasOutput(app)) return [];
    return notSynthesized(app, 'it is not synthesized', `run ${commandInFolder(app.folder, synthesisCommand(app))}`);
  });
}
