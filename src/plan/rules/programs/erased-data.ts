/** A new command of a container deletes a whole volume, or the data folder of a known server. */
import { engineOf } from '../../../images';
import { isIn } from '../../../images/data-folders';
import type { Manifests } from '../../../manifest/objects';
import { allContainers } from '../../../manifest/workloads';
import { foldersOf, isLasting, mountOf, settingsIn } from '../../../prove/rules/data-mounts';
import { podOf } from '../../../prove/rules/pods';
import { splitCommands } from '../../../prove/rules/script-commands';
import type { Pods } from '../../../subject/pods';
import { writersOf } from '../../changes/writers';
import { detail, warning } from '../details';
import type { Rule } from '../rule';
import { maskText } from '../../../manifest/secrets/free-text';
import { bounded } from '../../../subject/names/expand';

interface Erasure {
  readonly container: string;
  readonly command: string;
  readonly folder: string;
  /** The script has a test, so the command may not run. */
  readonly isConditional: boolean;
}

export const erasedData: Rule = (change) => {
  const [writer] = writersOf(change);
  if (writer === undefined) return undefined;
  const { before, after, surroundings } = writer.pods;
  const known = new Set(findErasures(before, surroundings.before).map(({ folder }) => folder));
  const erasure = findErasures(after, surroundings.after).find(({ folder }) => !known.has(folder));
  if (erasure === undefined) return undefined;
  const { container, command, folder, isConditional } = erasure;
  const moment = isConditional ? 'if its script gets there' : 'at each start';
  const details = [
    detail('data', `container ${container} runs ${maskText(command)} ${moment}, which deletes all in ${folder}`),
    detail('instead', 'delete only the files that have to go'),
  ];
  // The volume of an unknown program may be a cache.
  if (isConditional || !engineOf(writer.after)?.keepsData) return warning('data-loss', details);
  return { rule: 'data-loss', headline: 'DATA LOSS', fails: true, details };
};

const RECURSIVE_REMOVAL = /^(?:\S*\/)?rm(?: +-\S+)* +(?:-[a-z]*r|--recursive)/i;
const FIND_ALL = /^find \S+(?: -m(?:in|ax)depth \d+)* -(?:delete|exec rm)/;
const CONDITION = /\b(?:if|case|test)\s|\[\s|\|\|(?! *true)/;

function findErasures(pods: Pods, manifests: Manifests): Erasure[] {
  const dataFolders = podOf(pods).containers.flatMap((container) => foldersOf(pods, manifests, container));
  const erasures: Erasure[] = [];
  for (const container of allContainers(podOf(pods))) {
    const mounts = (container.volumeMounts ?? []).filter(({ name }) => isLasting(pods, name));
    if (mounts.length === 0) continue;
    const folders = [
      ...mounts.map(({ mountPath }) => mountPath),
      ...dataFolders.map(({ path }) => path).filter((path) => mountOf(mounts, path)),
    ];
    const { command: line, files, variables } = settingsIn(pods, manifests, container);
    const scripts = [line, ...line.split(/\s+/).flatMap((word) => files.get(word) ?? [])];
    const isConditional = scripts.some((script) => CONDITION.test(script));
    const valueOf = bounded((name) => variables.get(name));
    for (const command of scripts.flatMap(splitCommands)) {
      const targets = deletedFolders(command, valueOf);
      const folder = folders.find((candidate) => targets.some((target) => isIn(candidate, target)));
      if (folder !== undefined) erasures.push({ container: container.name, command, folder, isConditional });
    }
  }
  return erasures;
}

function deletedFolders(command: string, valueOf: (name: string) => string | undefined): string[] {
  if (!RECURSIVE_REMOVAL.test(command) && !FIND_ALL.test(command)) return [];
  const expanded = command.replace(/\$\{?(\w+)(?::\?)?\}?/g, (written, name: string) => valueOf(name) ?? written);
  const paths = expanded
    .replace(/["']/g, '')
    .split(/\s+/)
    .slice(1)
    .map((word) => word.replace(/\/\*$/, ''));
  return paths.filter((path) => /^\/./.test(path));
}
