/** The cdk8s apps that a command would overlook, because it finds none of their manifests. */
import { searchableText } from '../../manifest/text';
import { type App, appsIn, declares, hasManifests, synthesisCommand } from './apps';
import { hasOwnOutput } from './own-output';
import { commandInFolder } from './synthesize';
import type { Diagnostic } from '../../manifest/diagnostic';
import { diskFrom, filesOn } from '../disk';
import { type InputFile, SETTINGS_FILE } from '../files';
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
  const apps = appsIn({ names, declarations });
  return apps.flatMap((app) => {
    if (app.syntaxError !== undefined) return notSynthesized(app, app.syntaxError, 'correct that file');
    if (hasManifests(app, names) || hasOutput(app)) return [];
    const unclaimed = names.filter((name) => !declares(name) && !apps.some((other) => hasManifests(other, [name])));
    if (hasOwnOutput(app, unclaimed)) return [];
    const run = `run ${commandInFolder(app.folder, synthesisCommand(app))}`;
    const setting = `apps: [{path: ${app.folder}, command: ${JSON.stringify(app.command)}, output: DIRECTORY}]`;
    const elsewhere = `. If that does not write to ${app.output}, write ${setting} in ${SETTINGS_FILE}, with DIRECTORY as the app names it`;
    return notSynthesized(app, 'it is not synthesized', unclaimed.length === 0 ? run : run + elsewhere);
  });
}
