/** The databases whose edits run on real nodes, and how their members are counted and led. */
import { EditedDatabase, Program, Subject } from './edited-database';
import { etcd } from '../engines/etcd/descriptor';
import { ETCD } from '../engines/etcd/target';
import { mariadb } from '../engines/mariadb/descriptor';
import { MARIADB } from '../engines/mariadb/target';
import { mongodb } from '../engines/mongodb/descriptor';
import { MONGODB } from '../engines/mongodb/target';
import { mysql } from '../engines/mysql/descriptor';
import { MYSQL } from '../engines/mysql/target';
import { postgresql } from '../engines/postgresql/descriptor';
import { POSTGRESQL } from '../engines/postgresql/target';
import { valkey } from '../engines/valkey/descriptor';
import { VALKEY } from '../engines/valkey/target';

export interface Scaling {
  /** The numbers of servers, one merge after another. */
  readonly sizes: readonly number[];
  /** A command for a server that prints the number of members. */
  readonly members: string;
  /** Whether those that stay remove the others, and so have to tell a restart from a scale-down. */
  readonly removesMembers?: true;
  /** Gives the roles to the last servers, which is the worst case for a scale-down. */
  readonly lead?: (database: EditedDatabase, last: number) => Promise<unknown>;
}

const mongosh = (script: string): string =>
  `mongosh --quiet "mongodb://$HOST/?replicaSet=$DATABASE" -u root -p "$PASSWORD" --eval '${script}'`;
export const valkeyShell = (script: string): string => `sh -c '. /pinned-scripts/library.sh; ${script}'`;
const MEMBERS = 'performance_schema.replication_group_members';
export const psql = (sql: string, database = 'postgres'): string =>
  `psql -XAt -h /var/run/postgresql -U postgres -d ${database} -c "${sql}"`;

/** The synchronous standby becomes the last but one: Patroni replaces it when it stops. */
async function leadPatroni(database: EditedDatabase, last: number): Promise<void> {
  const roles = 'patronictl list --format tsv';
  await database.ask(
    0,
    `${roles} | grep 'shop-${last}.*Leader' || { patronictl failover --force --candidate shop-${last}; false; }`,
  );
  if ((await database.ask(0, `${roles} | grep 'Sync Standby'`)).includes('shop-0'))
    await database.cluster.delete('shop-0', undefined, 12);
  await database.cluster.settled('shop');
  await database.ask(0, `${roles} | grep 'shop-${last - 1}.*Sync Standby'`);
}

/** The primary hands over as it stops. `SENTINEL FAILOVER` alone would lose the writes that it still accepts. */
async function leadValkey(database: EditedDatabase, last: number): Promise<void> {
  // Sentinel asks for the priority every ten seconds, and prefers the lowest.
  await database.ask(last, valkeyShell('send_command 127.0.0.1 6379 config set replica-priority 1; sleep 11'));
  const host = await database.ask(0, valkeyShell('sentinel get-master-addr-by-name'));
  await database.cluster.delete(host.split('.')[0]);
  await database.cluster.settled('shop');
  await database.ask(last, valkeyShell('send_command 127.0.0.1 6379 role | grep -x master'));
}

export const SUBJECTS: readonly (Subject & { readonly name: string; readonly scaling?: Scaling })[] = [
  {
    name: 'postgresql',
    descriptor: postgresql,
    target: POSTGRESQL,
    scaling: { sizes: [3, 5, 3], members: psql('SELECT count(*) + 1 FROM pg_stat_replication') },
  },
  {
    name: 'patroni',
    descriptor: postgresql,
    target: POSTGRESQL,
    mode: 'failover',
    scaling: {
      sizes: [3, 1, 3],
      members: 'patronictl list --format tsv | grep -cE "running|streaming"',
      lead: leadPatroni,
    },
  },
  {
    name: 'mysql',
    descriptor: mysql,
    target: MYSQL,
    scaling: {
      sizes: [3, 1, 3],
      members: `mysql -NBe 'SELECT COUNT(*) FROM ${MEMBERS}'`,
      lead: (database, last) =>
        database.ask(
          0,
          `mysql -e "SELECT MEMBER_ID INTO @last FROM ${MEMBERS}
        WHERE MEMBER_HOST LIKE 'shop-${last}.%'; SELECT group_replication_set_as_primary(@last)"`,
        ),
    },
  },
  {
    name: 'mariadb',
    descriptor: mariadb,
    target: MARIADB,
    scaling: { sizes: [3, 5, 3, 1], members: 'mariadb -NBe "SHOW STATUS LIKE \'wsrep_cluster_size\'" | cut -f 2' },
  },
  {
    name: 'mongodb',
    descriptor: mongodb,
    target: MONGODB,
    isReadyAlone: true,
    scaling: {
      // The new servers then have the volumes of removed members.
      sizes: [5, 3, 5],
      removesMembers: true,
      members: mongosh('print(rs.conf().members.length)'),
      lead: (database, last) =>
        database.ask(
          last,
          `mongosh --quiet -u root -p "$PASSWORD" --eval '
        if (!db.hello().isWritablePrimary) db.adminCommand({ replSetStepUp: 1 })'`,
        ),
    },
  },
  {
    name: 'etcd',
    descriptor: etcd,
    target: ETCD,
    scaling: {
      // It takes more servers only by hand.
      sizes: [5, 3],
      removesMembers: true,
      members: 'etcdctl member list | wc -l',
      lead: (database, last) =>
        database.ask(
          0,
          `etcdctl --endpoints="$(etcdctl member list | cut -d ' ' -f 5 | tr -d , | paste -sd ,)" \\
        move-leader "$(etcdctl member list | grep ', shop-${last},' | cut -d , -f 1)"`,
        ),
    },
  },
  {
    name: 'valkey',
    descriptor: valkey,
    target: VALKEY,
    scaling: {
      sizes: [3, 5, 3],
      // The quorum has to follow, too.
      members: `${valkeyShell('sentinel master')} | awk '
        last == "num-other-sentinels" { count = $0 + 1 } last == "quorum" { quorum = $0 } { last = $0 }
        END { if (quorum == int(count / 2) + 1) print count }'`,
      lead: leadValkey,
    },
  },
];

/** A subject, with a part that all of its programs have. */
export const subjectOf = (name: string, base?: Program): Subject => ({
  ...SUBJECTS.find((each) => each.name === name)!,
  base,
});
