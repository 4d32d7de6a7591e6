/** The databases that a client uses, in one version of the cluster. */
import { type ClusterNetwork, type Destination, destinationsOf } from './clients';
import { unique } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { isWorkload, podSpec } from '../../manifest/workloads';
import { routeOf, serviceAt, serviceSpec } from '../../prove/rules/routes';
import { readDatabase } from '../../subject/database';
import { configReferences } from '../../subject/names/references';
import { databaseName, type PodTemplate } from '../../subject/pod-groups';
import { identityOf } from '../apply/applied';
import { hasData } from '../changes/disposable';
import { runsDatabase } from '../changes/server-change';

export interface Use extends Partial<Pick<Destination, 'key' | 'host' | 'isInFile'>> {
  /** Absent if the address leads to no Service of the manifests. */
  readonly database?: WrittenObject;
}

/** The pooler or the proxy of a StatefulDatabase stands for its servers. */
function databaseBehind(pods: PodTemplate, { find }: ClusterNetwork): WrittenObject | undefined {
  const { written } = pods;
  if (databaseName(pods) !== '') return find('StatefulSet', written.namespace, databaseName(pods));
  const isServer = runsDatabase(written) || (written.kind === 'StatefulSet' && hasData(written));
  return isServer ? written : undefined;
}

/** The address can be in the Secret of a login, which only the cluster has. */
function byLogins(client: WrittenObject, { find }: ClusterNetwork): Use[] {
  const secrets = isWorkload(client)
    ? configReferences(podSpec(client.raw)).filter(({ kind }) => kind === 'Secret')
    : [];
  return unique(secrets.flatMap(({ name }) => (name.includes('-login-') ? name.split('-login-')[0] : []))).flatMap(
    (name) => {
      const database = find('StatefulSet', client.namespace, name);
      return database && readDatabase(database.raw) ? { database } : [];
    },
  );
}

export function usesOf(client: WrittenObject, network: ClusterNetwork): Use[] {
  const byAddress = destinationsOf(client, network).flatMap(({ host, key, isInFile }): Use[] => {
    const service = serviceAt(host, client.namespace, network);
    if (service === undefined || serviceSpec(service).type === 'ExternalName') return [{ host, key, isInFile }];
    const databases = routeOf(service, undefined, network).servers.flatMap(
      (pods) => databaseBehind(pods, network) ?? [],
    );
    return databases.map((database) => ({ host, key, isInFile, database }));
  });
  const all = [...byAddress, ...byLogins(client, network)];
  return all.filter(({ database }) => database === undefined || identityOf(database) !== identityOf(client));
}
