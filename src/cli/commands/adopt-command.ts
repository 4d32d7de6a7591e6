import { existsSync, mkdirSync, readFileSync } from 'fs';
import { dirname, join } from 'path';
import { ADOPT_PIPE } from './help';
import { dnsLabel } from '../../admission/names';
import { adopt, type Adopted, type AdoptOptions, CannotAdopt } from '../../adopt';
import { reason } from '../../input/reason';
import { UsageError } from '../../input/usage-error';
import { NOT_RENDERED } from '../../manifest/findings';
import type { WrittenObject } from '../../manifest/objects';
import type { ProveInput } from '../../prove';
import { adoptionText } from '../../report/adoption-text';
import { PLAIN } from '../../report/format/palette';
import { safeJson } from '../../report/format/safe';
import { loadConstructs } from '../constructs';
import { type ClusterFlags, clusterOptions } from '../flags/cluster';
import { filesAt, parseFiles, readingOf } from '../input';
import { ADOPT_FORMATS, checkOutputs, parseOutputs, writeOutputs } from '../output/outputs';
import type { Terminal } from '../output/terminal';
import { writeFile } from '../output/write-file';

/** The flags as commander parses them. */
export interface AdoptFlags extends ClusterFlags {
  readonly output?: readonly string[];
  readonly out?: string;
  readonly yaml?: boolean;
  readonly set?: string;
  readonly namespace?: string;
  readonly release?: string;
  readonly verbose?: boolean;
}

/** `adopt`: writes a folder, and returns the exit code of the adoption. It does not touch a cluster. */
export function adoptCommand(paths: readonly string[], flags: AdoptFlags, terminal: Terminal): number {
  const outputs = parseOutputs(flags.output ?? [], ADOPT_FORMATS);
  const where = clusterOptions(flags);
  const { set, namespace, yaml, verbose } = flags;
  if (namespace !== undefined && dnsLabel(namespace).length > 0) {
    throw new UsageError(`--namespace ${namespace}: a namespace has lower-case letters, digits and hyphens`);
  }
  if (paths.length === 0 && terminal.isTyped) {
    throw new UsageError(`there is no input: pipe it in, as in ${ADOPT_PIPE}`);
  }
  const release = { name: flags.release, namespace };
  const reading = { ...readingOf(flags, where, terminal), mayLackSets: true, release };
  const { input, paths: read } = parseFiles(filesAt(paths.length === 0 ? ['-'] : paths, terminal, reading), reading);
  checkOutputs(outputs, read);
  const { adoption, files } = adopted(objectsOf(input), { ...where, set, namespace, yaml });
  // The name that `helm template` makes up.
  if (flags.release === undefined && /^release-name(?:-|$)/.test(adoption.name)) {
    throw new UsageError(
      'the chart is rendered without the name of its release, which is part of the names of its ' +
        'PVCs: add --release NAME, or give the name to helm template',
    );
  }
  const folder = flags.out ?? `adopt-${adoption.name}`;
  writeFolder(folder, files);
  writeOutputs(outputs, terminal, ({ format, file }) =>
    format === 'json'
      ? `${safeJson(JSON.stringify(adoption, undefined, 2))}\n`
      : adoptionText(adoption, { folder, files, verbose, palette: file === undefined ? terminal.palette : PLAIN }),
  );
  return adoption.exitCode;
}

/** An object that cannot be read might be the one that decides the steps. */
function objectsOf({ manifests, diagnostics, units = [] }: ProveInput): WrittenObject[] {
  const mistake = diagnostics.find(({ severity, rule }) => severity === 'error' || rule === NOT_RENDERED);
  if (mistake !== undefined) {
    const { where, message, advice } = mistake;
    throw new UsageError(`${where ? `${where.file}:${where.line}: ` : ''}${message}${advice ? `; ${advice}` : ''}`);
  }
  const withSets = units.filter((unit) => unit.manifests.statefulSets.length > 0);
  if (withSets.length > 1) {
    throw new UsageError(
      `${withSets.length} units have StatefulSets, such as ${withSets[0].unit} and ` +
        `${withSets[1].unit}: name the one that runs`,
    );
  }
  return Object.values<readonly WrittenObject[]>(withSets[0]?.manifests ?? manifests).flat();
}

function adopted(objects: readonly WrittenObject[], options: AdoptOptions): Adopted {
  try {
    return adopt(objects, loadConstructs(), options);
  } catch (error) {
    throw error instanceof CannotAdopt ? new UsageError(error.message) : error;
  }
}

/** Overwrites nothing: the folder may have the user's changes, or the rollback of a takeover that has begun. */
function writeFolder(folder: string, files: Adopted['files']): void {
  const all = Object.entries(files).map(([name, text]) => ({ path: join(folder, name), text }));
  try {
    const changed = all.find(({ path, text }) => existsSync(path) && readFileSync(path, 'utf8') !== text);
    if (changed) {
      throw new UsageError(
        `${changed.path} exists with other contents, so nothing was written: ` + 'name another directory with --out',
      );
    }
    for (const { path } of all) mkdirSync(dirname(path), { recursive: true });
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(`${folder} cannot be written: ${reason(error)}`);
  }
  for (const { path, text } of all) writeFile(path, text);
}
