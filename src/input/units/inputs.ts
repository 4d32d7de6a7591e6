/** The files of the repository that a unit is made from, found without a program and without the network. */
import { posix } from 'path';
import { wholeChart } from '../charts/copy';
import { CHART_FILE, isBesideChart } from '../charts/files';
import { type Kustomization, namedPaths, reachOf } from '../kustomize/kustomization';
import { chartEntries, entryFolder, entryValues } from '../kustomize/charts';
import { pluginInputs } from '../kustomize/gaps';
import type { Layout } from './layout';
import { rootOf } from '../kustomize/read-kustomization';
import { cached, type Reader } from './reader';
import type { Unit } from './unit';
import { perObject } from '../../manifest/per-object';
import { NOT_ASKED } from '../fetch/source';
import { mentionedIn } from '../helmfile/find';
import { localChart } from '../helmfile/releases';

/** The lists also have files that are named and missing: the other version may have them. */
export function inputsIn(reader: Reader, layout: Layout): (unit: Unit) => readonly string[] {
  const offline: Reader = { ...reader, open: () => ({ failure: NOT_ASKED }) };
  const ofChart = cached((folder) => {
    if (!reader.exists(posix.join(folder, CHART_FILE))) return [];
    return [...wholeChart(folder, offline).files].flatMap(([name, path]) => (isBesideChart(name) ? [] : [path]));
  });
  const ofKustomization = perObject((kustomization: Kustomization): string[] => [
    kustomization.file,
    ...namedPaths(kustomization),
    ...pluginInputs(kustomization, reader),
    ...chartEntries(kustomization, reader).flatMap((entry) => [
      ...entryValues(entry, kustomization),
      ...ofChart(entryFolder(entry, kustomization)),
    ]),
  ]);
  // Several units have the same kustomization: the one that is pointed at, and those that are guessed before.
  const ofRoot = perObject((root: Kustomization): string[] =>
    reachOf(root, reader.kustomizationAt).kustomizations.flatMap(ofKustomization),
  );
  const ownOf = (unit: Unit): readonly string[] => {
    switch (unit.kind) {
      case 'plain':
        return unit.files.filter((path) => reader.named.includes(path) || layout.holdsObject(path));
      case 'kustomization':
        return ofRoot(rootOf(unit, reader));
      case 'chart':
        return [...ofChart(unit.folder), ...unit.values];
      case 'helmfile': {
        const { files, charts } = mentionedIn(unit.file, reader);
        const folders = new Set(charts.flatMap(({ chart, folder }) => localChart(chart, folder, layout, reader) ?? []));
        return [
          ...files,
          ...[...folders].flatMap((folder) =>
            layout.charts.has(folder) ? ofChart(folder) : reader.filesBelow(folder),
          ),
        ];
      }
      default:
        return [];
    }
  };
  return perObject((unit: Unit) => [...ownOf(unit), ...(unit.declared?.reads ?? [])]);
}
