import { defaulted } from '../../src/admission/admit';
import { parseQuantity } from '../../src/manifest/quantity';

/** Values that the constructs write, and that mean the same as no value. */
const IMPLIED: { readonly [field: string]: unknown } = {
  automountServiceAccountToken: true,
  enableServiceLinks: true,
  fsGroupChangePolicy: 'Always',
  runAsNonRoot: false,
  privileged: false,
  readOnlyRootFilesystem: false,
  setHostnameAsFQDN: false,
  optional: false,
  partition: 0,
  operator: 'Equal',
};

function leaves(value: any, path: string, container?: any): [string, unknown][] {
  const field = path.replace(/.*\./, '');
  if (typeof value === 'object' && value !== null) {
    const inAnyOrder = Array.isArray(value) && (field === 'volumes' || field === 'items');
    return Object.entries<any>(value).flatMap(([key, item]) =>
      leaves(item, `${path}.${inAnyOrder ? (item.name ?? item.path) : key}`, value.image ? value : container),
    );
  }
  if (value === null || IMPLIED[field] === value) return [];
  if (field === 'port')
    return [[path, container?.ports?.find(({ name }: any) => name === value)?.containerPort ?? value]];
  return [
    [path, /\.(?:requests|limits)\.|sizeLimit$/.test(path) ? (parseQuantity(String(value)) as any).nanos : value],
  ];
}

/**
 * The fields in which two StatefulSets differ once the API server has filled them in. It shares no code with the
 * comparison of `adopt`.
 */
export function differences(old: any, written: any): string[] {
  const [before, after] = [old, written].map(
    (set) => new Map(leaves(defaulted('1.34', 'StatefulSet', set).spec, 'spec')),
  );
  const ignored =
    /podAntiAffinity.*\.namespaces\.0$|^spec\.template\.metadata\.name(space)?$|^spec\.volumeClaimTemplates\.\d+\.(apiVersion|kind)$/;
  return [...new Set([...before.keys(), ...after.keys()])].filter(
    (path) => before.get(path) !== after.get(path) && !ignored.test(path),
  );
}
