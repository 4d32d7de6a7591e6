/** Databases and brokers whose pods an operator creates. `prove` sees no StatefulSet of theirs. */
import { unique } from '../../manifest/grouped';
import { kindAndName, type Manifests, type WrittenObject } from '../../manifest/objects';
import { isOwn } from '../../manifest/registered';
import { resourceOf } from '../../operators';

/** For operators without an entry: the kinds of their servers, and not of their users, backups or topics. */
const SERVER_KIND =
  /(?:postgres(?:ql)?|pg|mysql|mariadb|innodb|xtradb|mongodb|redis|valkey|rabbitmq|clickhouse|cassandra|scylla|etcd|opensearch|zookeeper|crdb|tidb)(?:cluster|community|failover|replication|installation|datacenter)?$/i;

const hasServers = (object: WrittenObject): boolean =>
  !isOwn(object) && (resourceOf(object)?.claims !== undefined || SERVER_KIND.test(object.kind));

export const operatedIn = ({ others }: Manifests): string[] => others.filter(hasServers).map(kindAndName);

const MOST_NAMED = 6;

export function operatedNotes(all: readonly string[]): string[] {
  const titles = unique(all);
  const more = titles.length > MOST_NAMED ? ` and ${titles.length - MOST_NAMED} more` : '';
  const names = `${titles.slice(0, MOST_NAMED).join(', ')}${more}`;
  return titles.length === 0 ? [] : [`not checked, because an operator creates the pods: ${names}`];
}
