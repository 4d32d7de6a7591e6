/** Accounts for the changed files that no unit reads. */
import { posix } from 'path';
import type { RepositoryVersion } from './groups';
import type { Versions } from './versions';
import type { Sentence } from '../../manifest/diagnostic';
import type { NotChecked } from '../../plan/report';
import { SETTINGS_FILE } from '../files';
import { isBesideChart } from '../charts/files';
import { holdsObject, isYttTemplate } from '../units/file-content';
import { foldersAbove, joined, pathIn } from '../units/paths';
import { allStrings } from '../../manifest/json';
import { perObject } from '../../manifest/per-object';
import { withStars } from '../helmfile/find';
import { glob } from '../units/glob';
import type { UnknownUnit } from '../units/unit';
import { linear } from '../../manifest/linear';

/** Files from which programs make manifests or values. */
const MAY_DEPLOY = linear(
  /\.(?:ya?ml|gotmpl|tpl|j2|(?:j|lib)sonnet|cue|k|nix|tf(?:vars|tpl)?|tofu|hcl|env)$|values[^/]*\.json$/,
);
/** Settings of programs that deploy nothing. */
const OTHER_TOOLS_FILES =
  /^(?:(?:mkdocs|taskfile|(?:docker-)?compose|pnpm-\w+|codecov|lefthook|catalog-info|cdk8s)\b.*|.*\.lock\.hcl)$/i;

const NAME_IT = 'if it is applied, name it as the path to compare';

export const fileNotChecked = (file: string, reason: Sentence, advice: Sentence): NotChecked => ({
  name: file,
  reason,
  advice,
  where: { file, line: 1, column: 1 },
});

/** Undefined for a file that is no input of any unit, such as a README or a workflow. */
export function unreadFile(
  name: string,
  sides: readonly RepositoryVersion[],
  { opaque }: Versions,
  isIgnored: (path: string) => boolean,
): NotChecked | undefined {
  const side = sides.find(({ disk, path }) => disk.kindAt(joined(path, name)) !== undefined) ?? sides[0];
  const file = joined(side.path, name);
  const { reader, layout, testData, unreferenced } = side.units;
  const entry = (reason: Sentence, advice: Sentence): NotChecked => fileNotChecked(file, reason, advice);
  const names = name.split('/');
  if (names.includes('node_modules') || posix.basename(file) === SETTINGS_FILE) return undefined;
  if ([file, ...foldersAbove(file)].some(isIgnored)) return undefined;
  if (posix.basename(file) === '.sourceignore') {
    return entry('Flux prunes the objects of the files that it excludes', 'see that it excludes no manifest in use');
  }
  const possibleReader = /\.md$/i.test(file) ? undefined : findPossibleReader(file, side);
  if (possibleReader !== undefined) {
    return {
      ...entry(`${possibleReader.name} may read it, and ${possibleReader.reason}`, possibleReader.advice),
      internal: { isUnopened: true },
    };
  }
  if (names.some((candidate) => candidate.startsWith('.') && candidate !== '.')) {
    // Settings of other programs have at most one of the two fields.
    const isObject = /\.ya?ml$/.test(file) && reader.objectsAt(file).some((object) => object.apiVersion && object.kind);
    return isObject ? entry('hidden files and directories are not searched', NAME_IT) : undefined;
  }
  if (opaque.includes(name)) {
    return entry(
      'it is a link or a submodule, whose old content is not known',
      'compare what it led to with what it leads to: plan OLD NEW',
    );
  }
  const text = MAY_DEPLOY.test(file) || file.endsWith('.json') ? (reader.textAt(file) ?? '') : '';
  const isManifest = /\.(?:ya?ml|json)$/.test(file) && holdsObject(text) && !isYttTemplate(text);
  const chart = foldersAbove(file).find((folder) => layout.charts.has(folder));
  if (testData.includes(file)) return isManifest ? entry('it is test data', NAME_IT) : undefined;
  if (isManifest && unreferenced.includes(file)) return entry('no kustomization names it', NAME_IT);
  if (chart !== undefined && !isBesideChart(pathIn(chart, file)) && layout.charts.get(chart)!.isLibrary) {
    return entry('no chart here uses this library', 'plan the repository of a chart that does');
  }
  if (chart !== undefined && /^(?:ci|tests)\//.test(pathIn(chart, file))) return undefined;
  if (!isManifest && (!MAY_DEPLOY.test(file) || OTHER_TOOLS_FILES.test(posix.basename(file)))) return undefined;
  if (isManifest || !/\.ya?ml$/.test(file) || isYttTemplate(text)) {
    return entry(
      'no unit is known to read it',
      'if manifests are made from it, make the manifests of both versions, and compare them: plan OLD NEW',
    );
  }
  return entry(
    'no unit is known to read it',
    `if it has values of a chart, name it under units in ${SETTINGS_FILE}; if not, under ignore`,
  );
}

/** For each unit that cannot be read, the texts of its declaration that look like paths, as patterns. */
const unknownReaders = perObject(({ units }: RepositoryVersion) =>
  units.all
    .filter((unit) => unit.kind === 'unknown')
    .map((unit) => {
      const texts = allStrings(unit.declared.applier.object.spec).map(withStars);
      const paths = texts.filter((text) => /^\S{1,200}$/.test(text) && /\w\/|[./]\w/.test(text));
      return { unit, patterns: paths.map((path) => glob(path.replace(/^(?:\.|\$\w+)?\//, ''), true)) };
    }),
);

function findPossibleReader(file: string, side: RepositoryVersion): UnknownUnit | undefined {
  const path = posix.relative(side.units.reader.repository, file);
  const candidates = [path, ...foldersAbove(path)];
  return unknownReaders(side).find(({ patterns }) => patterns.some((matches) => candidates.some(matches)))?.unit;
}
