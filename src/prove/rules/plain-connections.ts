import type { StaticRule } from './rule';
import { PLAIN_CONNECTIONS_ANNOTATION, PLAIN_SECRETS_ANNOTATION } from '../../manifest/annotations';
import type { Diagnostic } from '../../manifest/diagnostic';
import { groupedByAll } from '../../manifest/grouped';
import { annotationOf } from '../../manifest/metadata';
import { kindAndName, type Manifests, type WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { WORKLOAD_KINDS } from '../../manifest/workloads';
import { isDatabase, ownEngineOf } from '../../subject/database';

const id = 'hygiene/plain-connections';
const reason = 'whoever can read or redirect its traffic can get the data, and for some engines the password';

const linesOf = ({ raw }: WrittenObject, key: string): string[] => annotationOf(raw, key)?.split('\n') ?? [];

/** By NAMESPACE/NAME of their database. */
const plainClients = perObject(({ others, statefulSets }: Manifests) =>
  groupedByAll([...statefulSets, ...others.filter(({ kind }) => WORKLOAD_KINDS.includes(kind))], (client) =>
    linesOf(client, PLAIN_CONNECTIONS_ANNOTATION).map((line) =>
      line.includes('/') ? line : `${client.namespace}/${line}`,
    ),
  ),
);

/** The engines for which no driver has a URL or a variable that names a CA. */
const ONLY_CODE = ['cassandra', 'clickhouse'];

export const plainConnections: StaticRule = {
  id,
  title: 'each connection of connect verifies the certificate that its database offers',
  check: (subject, manifests) => {
    if (!isDatabase(subject)) return [];
    const { name, namespace, manifest } = subject;
    const driver = ONLY_CODE.includes(ownEngineOf(subject)!) ? '' : 'name its driver, or ';
    const ofClient = (client: WrittenObject): Diagnostic => ({
      rule: id,
      severity: 'warning',
      message: `${kindAndName(client)} logs in to ${name} without verified TLS`,
      reason,
      advice: `in connect, leave tls: false out, and ${driver}write withTls: {} and give the file of the CA to the driver in its code`,
      where: client.at('metadata', 'annotations', PLAIN_CONNECTIONS_ANNOTATION),
    });
    const ofSecret = (secret: string): Diagnostic => ({
      rule: id,
      severity: 'warning',
      message: `the users of the connection Secret ${secret} log in to ${name} without verified TLS`,
      reason,
      advice: `mount the key offered-ca.crt of the Secret ${name}-issued-certificate in their pods, and write tls: true and its path as caFile`,
      where: manifest.at('metadata', 'annotations', PLAIN_SECRETS_ANNOTATION),
    });
    const clients = plainClients(manifests).get(`${namespace}/${name}`) ?? [];
    return [...clients.map(ofClient), ...linesOf(manifest, PLAIN_SECRETS_ANNOTATION).map(ofSecret)];
  },
};
