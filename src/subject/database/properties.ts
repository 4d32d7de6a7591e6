import { statedBy, statedText } from '../../manifest/stated';
import { databaseOf } from '.';
import { readLogins, readRows } from './accounts';
import { unique } from '../../manifest/grouped';
import type { Manifests } from '../../manifest/objects';
import { listText, type Properties } from '../../manifest/properties';
import type { Pods } from '../pods';
import { hiddenText } from '../../manifest/secrets/public-values';

/** The properties of a database, with its accounts. Undefined if its manifests do not carry them. */
export function propertiesOf(set: Pods, manifests: Manifests): Properties | undefined {
  const written = databaseOf(set)?.properties;
  // Overlays often patch the replicas.
  return (
    written &&
    new Map([
      ...written,
      ['replicas', String(set.replicas)],
      ...accountProperties(set, manifests),
      ...statedProperties(set),
    ])
  );
}

type Property = readonly [path: string, value: string];

function statedProperties({ manifest }: Pods): Property[] {
  // Commas separate the items of a list.
  const lines = statedBy(manifest.raw).stated.map((stated) => statedText(stated).replaceAll(', ', ' and '));
  return lines.length === 0 ? [] : [['require', listText(lines)]];
}

function accountProperties(set: Pods, manifests: Manifests): Property[] {
  const logins = readLogins(set, manifests).filter(({ isCurrent }) => isCurrent);
  const roles = new Map(logins.map(({ user, role }) => [user, role]));
  const items = readRows(set, manifests, 'declared').flatMap((row) => itemsOf(row, roles));
  for (const [login, , , user, secret, key] of readRows(set, manifests, 'sources')) {
    if (roles.has(user) && key !== undefined && key !== login)
      items.push([`${roles.get(user)}.credentials`, `${secret}/${key}`]);
  }
  for (const [name, ...fields] of readRows(set, manifests, 'connection-secrets')) {
    if (name !== '') items.push(['addConnectionSecret', `${name} ${hiddenText(fields.join())}`]);
  }
  for (const [name, key, setting] of readRows(set, manifests, 'connection-keys')) {
    if (name !== '') items.push([`${name}.keys`, `${setting} as ${key}`]);
  }
  const lists = [...Map.groupBy(items, ([path]) => path)];
  return [
    ...lists.map(([path, own]): Property => [path, listText(unique(own.map(([, item]) => item)))]),
    ...logins.flatMap(({ role, version }): Property[] =>
      version > 1 ? [[`${role}.passwordVersion`, `${version}`]] : [],
    ),
  ];
}

/**
 * The item that a row of the declarations adds to a list. The other rows follow from properties.
 *
 * @param roles by the name of their current user
 */
function itemsOf([kind, name, ...fields]: readonly string[], roles: ReadonlyMap<string, string>): Property[] {
  switch (kind) {
    case 'database':
      return [['addDatabase', fields[0] === name ? name : `${name} of ${fields[0]}`]];
    case 'all-keys':
      return [['wholeServer', name]];
    case 'locale':
      return [[`${name}.locale`, fields[1]]];
    case 'publication':
      return [[`${name}.publications`, fields[0]]];
    case 'extension':
      return [[`${name}.extensions`, fields[0]]];
    case 'version':
      return [[`${name}.updateExtension`, fields.join(' ')]];
    case 'grant':
      return fields[1] === 'owner' || !roles.has(name)
        ? []
        : [[`${fields[0]}.roles`, `${roles.get(name)} (${fields[1]})`]];
    case 'revoked':
      return [['revoked logins', name]];
    case 'attribute':
      return [[`${name}.attributes`, fields[0]]];
    default:
      return [];
  }
}
