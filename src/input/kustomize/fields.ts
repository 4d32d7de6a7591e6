import { isObject, type Json, type JsonObject } from '../../manifest/json';

/** The fields of api/types/kustomization.go that name files. */
export const FIELDS = {
  /** Lists of files and folders with objects. */
  parts: ['resources', 'bases', 'components'],
  /** Lists of files and folders with the settings of plugins. */
  plugins: ['generators', 'transformers', 'validators'],
  /** Lists of other files. */
  files: ['patchesStrategicMerge', 'configurations', 'crds'],
  /** Lists of objects with a `path`. */
  paths: ['patches', 'patchesJson6902', 'replacements'],
  generators: ['configMapGenerator', 'secretGenerator'],
} as const;

/** kustomize decodes with Go's encoding/json, which folds cases, also the long s and the Kelvin sign. */
const folded = (name: string): string => name.toUpperCase().toLowerCase();

/** The fields of kustomizations and built-in plugins that lead to the name of a file. */
const SPELLINGS = new Map(
  [
    ...Object.values(FIELDS).flat(),
    'openapi',
    'helmCharts',
    'path',
    'paths',
    'files',
    'envs',
    'env',
    'targetFilePath',
  ].map((name) => [folded(name), name]),
);

/** Writes these fields as the manual does, so that no reference to a file or an address is overlooked. */
export function respelled(raw: JsonObject): JsonObject {
  const respellValue = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(respellValue);
    if (isObject(value)) return respelled(value);
    return value;
  };
  return Object.fromEntries(
    Object.entries(raw).map(([field, value]) => {
      const known = SPELLINGS.get(folded(field));
      return known === undefined ? [field, value] : [known, respellValue(value!)];
    }),
  );
}

/** The other fields of api/types/kustomization.go. */
const OTHER_FIELDS = [
  'apiVersion',
  'kind',
  'metadata',
  'openapi',
  'namePrefix',
  'nameSuffix',
  'namespace',
  'commonLabels',
  'labels',
  'commonAnnotations',
  'images',
  'imageTags',
  'replicas',
  'vars',
  'sortOptions',
  'helmGlobals',
  'helmCharts',
  'helmChartInflationGenerator',
  'generatorOptions',
  'buildMetadata',
];
const KNOWN = new Set([...Object.values(FIELDS).flat(), ...OTHER_FIELDS].map(folded));

/** Whether a document may name resources that are not found: under a misspelt field, or not in a list of strings. */
export function mayHideParts(document: Json): boolean {
  if (!isObject(document)) return document !== null;
  if (Object.keys(document).some((field) => !KNOWN.has(folded(field)))) return true;
  const isPathList = (value: Json): boolean =>
    Array.isArray(value) && value.every((entry) => typeof entry === 'string');
  return FIELDS.parts.some((field) => !isPathList(document[field] ?? []));
}
