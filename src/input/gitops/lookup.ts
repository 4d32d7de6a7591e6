/** Finds the objects that Flux's objects refer to: sources, and ConfigMaps and Secrets with values or variables. */
import { posix } from 'path';
import { groupedByAll } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { perObject } from '../../manifest/per-object';
import type { Layout } from '../units/layout';
import { foldersAbove } from '../units/paths';
import { cached, type Reader } from '../units/reader';
import type { ReadUnit, Unit } from '../units/unit';

/** The unit itself, its parent, and so on. */
export const lineageOf = (unit: Unit): Unit[] => [
  unit,
  ...(unit.declared === undefined ? [] : lineageOf(unit.declared.parent)),
];

/** Units of one cluster descend from the same folder or file, which somebody has applied by hand. */
export const clusterOf = (unit: Unit): string => lineageOf(unit).at(-1)!.name;

export interface LookupScope {
  readonly reader: Reader;
  readonly layout: Layout;
  /** Undefined for a unit that cannot be read, or that is being read. */
  readonly read: (unit: Unit) => ReadUnit | undefined;
  /** The units that read a file. There are none while they are still being found. */
  readonly unitsWith: (path: string) => readonly Unit[];
}

export type Lookup = (from: Unit, kind: string, namespace: string, name: string) => WrittenObject | undefined;

/** Looks in the unit and its ancestors, then in the units whose files have such an object, and then in these files. */
export function lookupIn({ reader, layout, read, unitsWith }: LookupScope): Lookup {
  const indexOf = perObject(({ manifests }: ReadUnit) =>
    groupedByAll(manifests.others, ({ kind, name }) => [`${kind} ${name}`]),
  );
  const filesOf = cached((kind) => {
    // Deeper in a block it is a reference, which each release has.
    const declares = new RegExp(
      `^(?:[ -]{0,2}|[ \\t]*\\{.*|[ \\t]*(?="))["']?kind["']? *: *["']?${kind.replace(/\W/g, '')}\\b`,
      'm',
    );
    return layout.manifests.filter((path) => declares.test(reader.textAt(path)!));
  });
  const generating = once(() =>
    [...layout.kustomizations.values()]
      .filter(({ fields }) => fields.configMapGenerator ?? fields.secretGenerator)
      .map(({ file }) => file),
  );
  const findInFiles = cached((key) => {
    const [kind, name] = JSON.parse(key) as string[];
    const mentions = (path: string): boolean => reader.textAt(path)!.includes(name);
    const objects = filesOf(kind)
      .filter(mentions)
      .flatMap((path) =>
        reader.parser.manifestsIn(path, reader.textAt(path)!).manifests.others.map((object) => ({ path, object })),
      )
      .filter(({ object }) => object.kind === kind && object.name === name);
    const isGenerated = kind === 'ConfigMap' || kind === 'Secret';
    return {
      objects,
      files: [...objects.map(({ path }) => path), ...(isGenerated ? generating().filter(mentions) : [])],
    };
  });
  return (from, kind, namespace, name) => {
    const among = (units: readonly Unit[]): WrittenObject | undefined => {
      for (const unit of units) {
        const content = read(unit);
        const namesakes = content && indexOf(content).get(`${kind} ${name}`);
        const found = namesakes?.find((object) => object.namespace === namespace);
        if (found !== undefined) return found;
      }
      return undefined;
    };
    const near = among(lineageOf(from));
    if (near !== undefined) return near;
    const { objects, files } = findInFiles(JSON.stringify([kind, name]));
    const cluster = clusterOf(from);
    const units = [...new Set(files.flatMap(unitsWith))];
    const inCluster = among(units.filter((unit) => clusterOf(unit) === cluster));
    if (inCluster !== undefined) return inCluster;
    // A file without a namespace may get any from its kustomization.
    const candidates = objects.filter(({ object }) => [namespace, 'default'].includes(object.namespace));
    const [nearest] = candidates.sort((a, b) => distance(cluster, a.path) - distance(cluster, b.path));
    return nearest?.object ?? among(units);
  };
}

/** The number of steps up from a folder to the first one that has the file. */
function distance(folder: string, file: string): number {
  const containing = foldersAbove(posix.normalize(file));
  return [folder, ...foldersAbove(folder)].findIndex((ancestor) => containing.includes(ancestor));
}
