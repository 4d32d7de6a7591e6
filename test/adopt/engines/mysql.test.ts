/** MariaDB, Galera and MySQL. bench/mariadb.suite.ts and bench/mysql.suite.ts run the steps. */
import { EXPORTER_ACCOUNT, LOCAL_USER } from '../../../src/constructs/engines/mysql/protocol';
import { EXIT } from '../../../src/manifest/exit-code';
import { adopted, fieldsOf, find, manifestOf, serverOf } from '../adopted';
import { rendering } from '../releases';

/** A release whose my.cnf has more lines. */
function withLines(name: string, ...lines: string[]): any[] {
  const objects = rendering(name);
  find(objects, 'ConfigMap').data['my.cnf'] += `\n${lines.join('\n')}`;
  return objects;
}

const argumentsOf = (objects: any[]): string[] => serverOf(manifestOf(adopted(objects))).args;

test.each([
  ['mariadb-default', 'mariadb:11.8.9', 1],
  ['mariadb-replicated', 'mariadb:10.11.18', 2],
  ['mariadb-tls-metrics', 'mariadb:11.8.9', 1],
  ['mysql-default', 'mysql:8.4.2', 1],
  ['mysql-replicated', 'mysql:8.4.2', 2],
  ['mysql-8.0', 'mysql:8.0.33', 2],
  ['mysql-tls-metrics', 'mysql:9.7.4', 1],
])('%s keeps its version and user, leaves no field open, and shows no password', (name, image, replicas) => {
  const result = adopted(rendering(name));
  const { spec } = find(manifestOf(result), 'StatefulSet');
  expect(spec).toMatchObject({ replicas, template: { spec: { securityContext: { runAsUser: 1001 } } } });
  expect(spec.template.spec.containers[0].image).toBe(`docker.io/library/${image}`);
  const hasPolicy = find(rendering(name), 'NetworkPolicy') !== undefined;
  expect(fieldsOf(result, 'open')).toEqual(hasPolicy ? [] : ['clients']);
  expect(result.adoption).toMatchObject({ exitCode: 0, judgement: { failures: [], findings: [] } });
  expect(JSON.stringify(result)).not.toMatch(new RegExp(`root-pass\\b|${btoa('root-pass')}`));
});

test.each([LOCAL_USER, EXPORTER_ACCOUNT.split('@')[0]])(
  'the comparison of accounts leaves out %s, which the new servers create',
  (user) => {
    expect(/WHERE user NOT IN \((.*)\)/.exec(adopted(rendering('mariadb-default')).files['mysql.sh'])![1]).toContain(
      `'${user}'`,
    );
  },
);

test('my.cnf is read as the server reads it', () => {
  const objects = withLines(
    'mariadb-default',
    '[mariadb-11.8]',
    'init-connect = "SET NAMES utf8 # all" # why',
    'sql_mode=\r',
    'skip-host-cache',
    'log_slave_updates',
    'plugin_load_add = ha_spider',
    '; off',
    'plugin-load-add=server_audit # on',
    '[mariadb-10.6]',
    'max_connections=1',
    '[mysqldump]',
    'quick',
  );
  const found = argumentsOf(objects);
  expect(found).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^--init_connect=.*SET NAMES utf8 # all/s),
      '--sql_mode=',
      '--skip_host_cache',
      '--log_slave_updates=ON',
      '--plugin_load_add=ha_spider;server_audit',
    ]),
  );
  expect(found.join()).not.toMatch(/max_connections=1\b|quick|bitnami/);
});

test('extra flags win over my.cnf', () => {
  const objects = rendering('mysql-default');
  serverOf(objects).env.push({
    name: 'MYSQL_EXTRA_FLAGS',
    value: '--max-allowed-packet=1G  --lower-case-table-names=1',
  });
  expect(argumentsOf(objects).filter((each) => /max_allowed|lower_case/.test(each))).toEqual([
    '--max_allowed_packet=1G',
    '--lower_case_table_names=1',
  ]);
});

test.each([
  ['mariadb-default', [], '--skip_log_bin'],
  ['mysql-default', [], '--log_bin=binlog'],
  ['mysql-default', ['[mysqld]', 'skip-log-bin'], '--skip_log_bin'],
  ['mariadb-replicated', ['[mysqld]', 'log_bin=ignored'], '--log_bin=mysql-bin'],
])('the binary log of %s %j keeps its name, or stays off', (name, lines, expected) => {
  expect(argumentsOf(withLines(name, ...lines)).filter((each) => /log_bin(?:=|$)/.test(each))).toEqual([expected]);
});

test('settings that the new servers cannot have are open, without their values', () => {
  const result = adopted(
    withLines(
      'mysql-default',
      '[mysqld]',
      'secure_file_priv=/srv/hidden',
      'binlog_do_db=a',
      'binlog_do_db=b',
      '!includedir /etc/more',
    ),
  );
  expect(fieldsOf(result, 'open').sort()).toEqual([
    'my.cnf: !includedir /etc/more',
    'my.cnf: binlog_do_db',
    'my.cnf: secure_file_priv',
  ]);
  expect(JSON.stringify(result.adoption)).not.toContain('/srv/hidden');
});

test('a setting of the secondaries alone is open', () => {
  const objects = rendering('mariadb-replicated');
  find(objects, 'ConfigMap', 'shop-mariadb-secondary').data['my.cnf'] += '\n[mysqld]\nmax_connections=900';
  expect(fieldsOf(adopted(objects), 'open')).toEqual(['my.cnf: max_connections', 'clients']);
});

test('the server mounts only its subPath, and encryption stays optional', () => {
  const server = serverOf(manifestOf(adopted(rendering('mariadb-tls-metrics'))));
  expect(server.volumeMounts).toContainEqual({ name: 'data', mountPath: '/var/lib/mysql', subPath: 'shop' });
  expect(server.args).toContain('--require_secure_transport=OFF');
});

test('a Service with an address does not become the governing one', () => {
  const objects = manifestOf(adopted(rendering('mysql-replicated')));
  expect(find(objects, 'StatefulSet').spec.serviceName).toBe('shop-mysql-primary-headless');
  expect(find(objects, 'Service', 'shop-mysql-primary').spec.clusterIP).toBeUndefined();
});

test('a NetworkPolicy that selects by the labels of Helm selects the new pods', () => {
  const objects = manifestOf(adopted(rendering('mariadb-default')));
  expect(find(objects, 'StatefulSet').spec.template.metadata.labels).toMatchObject(
    find(objects, 'NetworkPolicy').spec.podSelector.matchLabels,
  );
});

test('the servers of Galera may compare their data at a port that the NetworkPolicy of the chart closes', () => {
  const result = adopted(rendering('mariadb-galera'));
  const objects = manifestOf(result);
  const { ingress } = find(objects, 'NetworkPolicy').spec;
  expect(ingress[0].from).toEqual([{ podSelector: find(objects, 'StatefulSet').spec.selector }]);
  expect(ingress[0].ports ?? []).toEqual([]);
  expect(fieldsOf(result, 'open')).toEqual(['my.cnf: slow_query_log_file']);
});

test('the time zone stays, and so does the lookup of host names', () => {
  const objects = rendering('mysql-default');
  serverOf(objects).env.push({ name: 'TZ', value: 'Europe/Berlin' });
  const { data } = find(objects, 'ConfigMap');
  data['my.cnf'] = data['my.cnf'].replace('skip-name-resolve', '');
  const { env, args } = serverOf(manifestOf(adopted(objects)));
  expect(env).toContainEqual({ name: 'TZ', value: 'Europe/Berlin' });
  expect(args).toContain('--skip_name_resolve=OFF');
});

test('a budget with fewer labels than the set is replaced, and gets no second one beside it', () => {
  const result = adopted(rendering('mariadb-default'));
  expect(find(manifestOf(result), 'PodDisruptionBudget').metadata.name).toBe('shop-mariadb');
  expect(result.adoption.leftovers.map(({ object }) => object)).not.toContain('PodDisruptionBudget shop-mariadb');
});

test('a release that has not been tried says so', () => {
  const objects = rendering('mysql-default');
  serverOf(objects).image = 'bitnamilegacy/mysql:5.7.43-debian-11-r0';
  expect(adopted(objects).adoption).toMatchObject({ notTried: 'MySQL before 8.0.26', exitCode: EXIT.inconclusive });
});

test.each<[string, (objects: any[]) => unknown, RegExp]>([
  [
    'encrypted data',
    (objects) => (find(objects, 'ConfigMap').data['my.cnf'] += '\n[mariadb]\nplugin_load_add=file_key_management'),
    /encrypts its data/,
  ],
  [
    'a log in a directory of the image',
    (objects) => (find(objects, 'ConfigMap').data['my.cnf'] += '\n[mysqld]\nlog_bin=/bitnami/mariadb/logs/bin'),
    /log_bin/,
  ],
  [
    'a missing ConfigMap',
    (objects) => objects.splice(objects.indexOf(find(objects, 'ConfigMap')), 1),
    /kubectl get configmap/,
  ],
  [
    'a tag that disagrees with the label',
    (objects) => (serverOf(objects).image = 'bitnami/mariadb:11.4'),
    /exact version/,
  ],
  ['an old release', (objects) => (serverOf(objects).image = 'bitnami/mariadb:10.3.23'), /needs 10.5 or later/],
  [
    'root as the user',
    (objects) => Object.assign(serverOf(objects).securityContext, { runAsUser: 0, runAsNonRoot: false }),
    /starts as root/,
  ],
  ['no password in a Secret', (objects) => (serverOf(objects).env = []), /no password for the account root/],
  ['two primaries', (objects) => (find(objects, 'StatefulSet').spec.replicas = 2), /2 servers accept writes/],
])('%s: no steps are written', (_, change, message) => {
  const objects = rendering('mariadb-default');
  change(objects);
  expect(() => adopted(objects)).toThrow(message);
});
