/** Workloads that get the password of a new login, and keep the name of the old one, as many Helm charts do. */
import { settingsReadBy } from './login-keys';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import { valuesOf } from '../../../subject/names/configs';
import { configReferences } from '../../../subject/names/references';
import type { Login } from '../../../subject/database/accounts';
import type { Edit } from '../../changes/own-database';
import type { ClusterState } from '../../live';
import type { Detail } from '../../report';
import { detail, listed } from '../details';

export function describeFixedUsers(old: Login, next: Login, change: Edit): Detail[] {
  const { namespace } = change;
  const { live } = change.surroundings;
  const secrets = next.connectionSecrets.concat(next.secret ?? []);
  const workloads = new Set(secrets.flatMap((secret) => live.after.mentioning(WORKLOAD_KINDS, namespace, secret)));
  const lockedOut = [...workloads].filter(
    (workload) =>
      hasOnlyPassword(settingsReadBy(workload, secrets, change)) && keepsUser(textOf(workload, live.after), old, next),
  );
  if (lockedOut.length === 0) return [];
  const who = `${listed(lockedOut.map(kindAndName))} ${lockedOut.length === 1 ? 'gets' : 'get'}`;
  return [
    detail('login', `${who} the password of ${next.user}, and not that name: new pods cannot log in as ${old.user}`),
    detail(
      'instead',
      "read the key username of the same Secret, or pass on the role's user and secretName. If the user cannot change," +
        ` keep passwordVersion: ${old.version} for the role ${old.role}, and change the password in its Secret`,
    ),
  ];
}

const hasOnlyPassword = (settings: ReadonlySet<string>): boolean =>
  settings.has('password') && !settings.has('user') && !settings.has('url');

/** The pod, and the ConfigMaps and Secrets that it reads. */
function textOf({ raw, namespace }: WrittenObject, cluster: ClusterState): string {
  const pod = podSpec(raw);
  const configs = configReferences(pod).flatMap(({ kind, name }) => cluster.find(kind, namespace, name) ?? []);
  return [JSON.stringify(pod), ...configs.flatMap((config) => [...valuesOf(config).values()])].join('\n');
}

/** The name of the first login shows nothing: it is part of all later names, and is often the name of the database. */
const keepsUser = (text: string, old: Login, next: Login): boolean =>
  next.version === 1 ? names(text, old) : !names(text, next);

const names = (text: string, { user }: Login): boolean =>
  text.includes(user) || text.includes(encodeURIComponent(user));
