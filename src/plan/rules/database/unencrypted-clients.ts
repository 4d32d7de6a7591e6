/** A database begins to demand TLS, and the settings of some clients do not say so. */
import { settingsReadBy } from './login-keys';
import type { Container } from '../../../manifest/api/types';
import { unique } from '../../../manifest/grouped';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import { serviceAt } from '../../../prove/rules/routes';
import { demandsTls, isDatabase } from '../../../subject/database';
import { readLogins, readRows } from '../../../subject/database/accounts';
import { valuesOf } from '../../../subject/names/configs';
import { configReferences } from '../../../subject/names/references';
import { databaseName, readTemplate } from '../../../subject/pod-groups';
import type { Edit } from '../../changes/own-database';
import type { ClusterState } from '../../live';
import { clusterNetwork, destinationsOf, possibleClients } from '../../references/clients';
import type { Consequence, Detail } from '../../report';
import { detail, warning } from '../details';
import { ruleFor } from '../rule';
import { servicesOf } from './lost-clients';

/** Jobs have ended by then. */
const KINDS = WORKLOAD_KINDS.filter((kind) => kind !== 'Job');
const ABOUT_TLS = /ssl|tls|secure|encrypt|verify|ca\.crt|rediss|amqps|https/i;
/** `connect` adds these beside an application's own names, whose setting for TLS overrides them. */
const FOR_DRIVERS = ['PGSSL', 'PGSSLMODE', 'PGSSLROOTCERT', 'NODE_EXTRA_CA_CERTS'];

function settingsOf({ env = [], command = [], args = [] }: Container): string[] {
  const usesLibpq = env.some(({ name }) => name === 'PGHOST');
  const own = env.filter(({ name }) => usesLibpq || !FOR_DRIVERS.includes(name));
  return [...own.map((variable) => JSON.stringify(variable)), ...command, ...args];
}

/** The variables, arguments and lines of files that speak of TLS. */
function tlsSettingsOf({ raw, namespace }: WrittenObject, cluster: ClusterState): string {
  const pod = podSpec(raw);
  const lines = configReferences(pod)
    .flatMap(({ kind, name }) => cluster.find(kind, namespace, name) ?? [])
    .flatMap((config) => [...valuesOf(config)])
    .flatMap(([key, text]) => `${key}=${text}`.split('\n'));
  const containers = [...(pod.initContainers ?? []), ...(pod.containers ?? [])];
  return [...containers.flatMap(settingsOf), ...lines].filter((text) => ABOUT_TLS.test(text)).join('\n');
}

/** Whether `connect` has given it the CA of this database. */
export const mountsAuthority = ({ raw }: WrittenObject, database: string): boolean =>
  (podSpec(raw).volumes ?? []).some(({ name }) => name.startsWith(`${database}-`) && name.endsWith('-authority'));

/** The workloads that name a Service of the database, or read one of its logins. */
export function clientsOf(change: Edit): WrittenObject[] {
  const { after, namespace, surroundings } = change;
  const network = clusterNetwork('after', surroundings);
  const byAddress = servicesOf(change).flatMap((service) =>
    possibleClients(service, network).filter((client) =>
      destinationsOf(client, network)
        .map(({ host }) => serviceAt(host, client.namespace, network))
        .some((named) => named?.name === service.name && named.namespace === namespace),
    ),
  );
  const readersOf = (where: string, secret: string): WrittenObject[] =>
    network
      .mentioning(KINDS, where, secret)
      .filter(({ raw }) =>
        configReferences(podSpec(raw)).some(({ kind, name }) => kind === 'Secret' && name === secret),
      );
  const bySecret = readLogins(after, surroundings.after)
    .flatMap(({ secret, connectionSecrets }) => connectionSecrets.concat(secret ?? []))
    .flatMap((secret) => readersOf(namespace, secret));
  const copies = readRows(after, surroundings.after, 'shared-logins').filter((row) => row.length === 3);
  const byCopy = copies.flatMap(([, where, secret]) => readersOf(where, secret));
  return unique([...byAddress, ...bySecret, ...byCopy]).filter(
    (client) => KINDS.includes(client.kind) && databaseName(readTemplate(client)) === '',
  );
}

export const unencryptedClients = ruleFor(['updated'], (change): Consequence | undefined => {
  if (!isDatabase(change.after) || demandsTls(change.before) || !demandsTls(change.after)) return undefined;
  const { live, after } = change.surroundings;
  const secrets = readLogins(change.after, after).flatMap(({ connectionSecrets }) => connectionSecrets);
  const untold: string[] = [];
  const stale: string[] = [];
  for (const client of clientsOf(change)) {
    const old = live.before.find(client.kind, client.namespace, client.name);
    if (old === undefined || mountsAuthority(old, change.name)) continue;
    if (tlsSettingsOf(old, live.before) !== tlsSettingsOf(client, live.after)) continue;
    const read = settingsReadBy(client, secrets, change);
    const keepsPods =
      client.kind !== 'CronJob' && JSON.stringify(podSpec(old.raw)) === JSON.stringify(podSpec(client.raw));
    if (!['url', 'tls', 'sslMode', 'caFile'].some((setting) => read.has(setting))) untold.push(kindAndName(client));
    else if (keepsPods) stale.push(kindAndName(client));
  }
  const details: Detail[] = [];
  if (untold.length > 0) {
    details.push(
      detail(
        'clients',
        `no TLS setting of the application changes in ${untold.join(', ')}: one that does not encrypt is refused`,
      ),
      detail(
        'instead',
        'name that setting in variables or withTls of connect, or turn it on in the values of the chart',
      ),
    );
  }
  if (stale.length > 0) {
    details.push(
      detail(
        'clients',
        `the pods of ${stale.join(', ')} keep the connection Secret without TLS: mount the CA at its caFile, and restart them`,
      ),
    );
  }
  return details.length === 0 ? undefined : warning('certificates', details);
});
