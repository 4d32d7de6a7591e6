/** Reads the settings of a MariaDB or MySQL server of Bitnami, and decides which of them the new servers get. */
import type { MountedFile, ChartWorkload } from '../../release/chart-workload';
import type { Fate } from '../../release/ledger';
import { CannotAdopt } from '../adopter';
import { linear } from '../../../manifest/linear';

export type Product = 'mariadb' | 'mysql';

export interface Setting {
  /** With underscores, as in SHOW VARIABLES. */
  readonly name: string;
  /** Undefined for a flag. */
  readonly value?: string;
  note(fate: Fate, words?: string): void;
}

/**
 * The defaults in the my.cnf of the images that differ from the defaults of the servers: `mysql_create_default_config`.
 */
const DEFAULTS = { skip_name_resolve: 'ON', max_allowed_packet: '16M', explicit_defaults_for_timestamp: 'ON' };

/** Variables that `mysql_update_custom_config` writes into my.cnf, unless that is mounted. */
const VARIABLES = {
  CHARACTER_SET: 'character_set_server',
  COLLATE: 'collation_server',
  SQL_MODE: 'sql_mode',
  AUTHENTICATION_PLUGIN: 'default_authentication_plugin',
  ENABLE_SLOW_QUERY: 'slow_query_log',
  LONG_QUERY_TIME: 'long_query_time',
};

/** The settings in the order in which the server reads them. @throws CannotAdopt if a file is not in the input */
export function settingsOf(server: ChartWorkload, product: Product, version: string): Setting[] {
  const prefix = product.toUpperCase();
  const folder = `/opt/bitnami/${product}/conf`;
  const mounted = server.file(`${folder}/my.cnf`);
  // The image for Galera copies this file, and then changes the copy.
  const main = mounted ?? server.file('/bitnami/conf/my.cnf');
  const custom = mounted
    ? undefined
    : (server.file(`${folder}/my_custom.cnf`) ?? server.file(`${folder}/bitnami/my_custom.cnf`));
  const more = product === 'mariadb' ? '|mariadbd?|galera|client-server' : '';
  const groups = new RegExp(`^(?:mysqld|server${more})(?:-${version.replace(/\.\d+$/, '')})?$`);
  const read = (file?: MountedFile): Setting[] => (file ? parseOptionFile(server, file, groups, [file.path]) : []);
  const fromVariables = Object.entries(VARIABLES).flatMap(([suffix, name]): Setting[] => {
    const note = (fate: Fate, words?: string): void =>
      server.markVariables(new RegExp(`${prefix}_${suffix}`), fate, words);
    if (mounted) note('replaced', 'the server did not get it, because my.cnf is mounted');
    const value = server.peek(`${prefix}_${suffix}`);
    return mounted || !value ? [] : [{ name, value, note }];
  });
  const flags = (server.take(`${prefix}_EXTRA_FLAGS`) ?? '')
    .split(/\s+/)
    .filter((word) => word !== '')
    .flatMap((word, index): Setting[] => {
      const [, name, value] = /^--([\w.-]+)(?:=(.*))?$/.exec(word) ?? [];
      const note = (fate: Fate, words?: string): void =>
        server.ledger.note(
          server.set,
          `${prefix}_EXTRA_FLAGS: ${name ?? `word ${index + 1}`}`,
          fate,
          words,
          server.path,
        );
      if (name === undefined) note('open', 'it is not of the form --name=value. Add the setting to `configuration`');
      return name === undefined ? [] : [{ name: withUnderscores(name), value, note }];
    });
  const defaults = Object.entries(DEFAULTS).map(([name, value]) => ({ name, value, note: (): void => undefined }));
  return [...(main ? read(main) : defaults), ...fromVariables, ...read(custom), ...flags];
}

const withUnderscores = (name: string): string => name.replaceAll('-', '_');

/** https://dev.mysql.com/doc/refman/8.4/en/option-files.html */
function parseOptionFile(
  server: ChartWorkload,
  file: MountedFile,
  groups: RegExp,
  parents: readonly string[],
): Setting[] {
  if (file.text === undefined) {
    throw new CannotAdopt(
      `the ConfigMap with ${file.path} of StatefulSet ${server.name} is not in the input, ` +
        'and with other settings a server may not read its data. Add the output of `kubectl get configmap NAME -o ' +
        'yaml` to the input',
    );
  }
  server.mark(['volumeMounts', server.mountAt(file.path)!.index], 'replaced', 'its settings are in `configuration`');
  let group = '';
  return file.text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#;]/.test(line))
    .flatMap((line): Setting[] => {
      const [, directive, path] = linear(/^(!\w+)\s+(.*)$/).exec(line) ?? [];
      if (directive !== undefined) {
        const files =
          directive === '!include'
            ? [server.file(path) ?? []].flat()
            : server.filesIn(path).filter((each) => each.path.endsWith('.cnf'));
        if (files.length === 0) {
          file.note(
            `${directive} ${path}`,
            'open',
            'no ConfigMap of the input has this. Add its settings to `configuration`',
          );
        }
        return files
          .filter((each) => !parents.includes(each.path))
          .flatMap((each) => parseOptionFile(server, each, groups, [...parents, each.path]));
      }
      if (line.startsWith('[')) group = line.slice(1).split(']')[0].trim().toLowerCase();
      const [, name, value] = /^([\w.-]+)\s*(?:=\s*(.*))?/.exec(line) ?? [];
      if (name === undefined) return [];
      if (groups.test(group)) {
        const note: Setting['note'] = (fate, why) => file.note(name, fate, why);
        return [{ name: withUnderscores(name), value: value && unquoted(value), note }];
      }
      file.note(`[${group}] ${name}`, 'replaced', 'the server does not read this group');
      return [];
    });
}

function unquoted(value: string): string {
  const quoted = linear(/^(".*"|'.*')\s*(?:#.*)?$/)
    .exec(value)?.[1]
    .slice(1, -1);
  const escapes: { readonly [letter: string]: string } = { b: '\b', t: '\t', n: '\n', r: '\r', s: ' ' };
  return (quoted ?? value.replace(linear(/\s*#.*/), '')).replace(
    /\\([btnrs"'\\])/g,
    (_, letter: string) => escapes[letter] ?? letter,
  );
}

/** Settings that the engines choose. */
const MANAGED_SETTINGS = new RegExp(
  `^(?:${[
    'basedir',
    'datadir',
    'plugin_dir',
    'socket',
    'tmpdir',
    'pid_file',
    'log_error',
    'port',
    'bind_address',
    'user',
    'server_id',
    'skip_name_resolve',
    'ssl_(?:ca|cert|key)',
    'mysqlx_(?:port|socket)',
    'wsrep_(?:on|provider|sst_method|sst_auth|cluster_address|cluster_name|node_name|node_address)',
  ].join('|')})$`,
);

/** With these, the data cannot be read without a file or a path that only the old pods have. */
const ENCRYPTION = /key_management|keyring|early_plugin_load/;
const PATH_OF_DATA = /^(?:log_bin|relay_log|innodb_|aria_log)/;

/** Each line adds a value, which one entry of `configuration` cannot express. */
const REPEATED = /^(?:binlog|replicate)_.*(?:_db|_table)$|^performance_schema_instrument$/;

/** Logs that need a file. */
const LOGS: { readonly [file: string]: string } = {
  slow_query_log_file: 'slow_query_log',
  general_log_file: 'general_log',
};

/** The `configuration` of the engine. @throws CannotAdopt if the data depend on something that the new pods lack */
export function configurationOf(server: ChartWorkload, settings: readonly Setting[]): { [name: string]: string } {
  const configuration = new Map<string, string>();
  const off: string[] = [];
  for (const { name: fullName, value, note } of settings) {
    const name = fullName.replace(/^loose_/, '');
    const isPath = /^\/(?!tmp(?:\/|$))/.test(value ?? '');
    if (ENCRYPTION.test(name) || (name.startsWith('plugin_load') && ENCRYPTION.test(value ?? ''))) {
      throw new CannotAdopt(
        `StatefulSet ${server.name} encrypts its data (${name}), and the new servers would not ` +
          'have the keys. Deploy a StatefulDatabase under another name, and load a dump into it',
      );
    }
    if (PATH_OF_DATA.test(name) && (isPath || (value === undefined && /^(?:log_bin|relay_log)$/.test(name)))) {
      throw new CannotAdopt(
        `with the setting ${name} of StatefulSet ${server.name}, the names of its files depend on ` +
          'the image. Deploy a StatefulDatabase under another name, and load a dump into it',
      );
    }
    if (MANAGED_SETTINGS.test(name)) {
      note('replaced', 'the construct has its own');
    } else if (isPath && Object.hasOwn(LOGS, name)) {
      const [last] = settings.filter((setting) => setting.name === LOGS[name]).slice(-1);
      off.push(LOGS[name]);
      if (last === undefined || /^(?:0|off|false)$/i.test(last.value ?? '')) {
        note('replaced', 'this log is off');
      } else {
        note(
          'open',
          'this log is off now, because the file does not exist. To read it in a table, ' +
            `set ${LOGS[name]} and log_output: 'TABLE'`,
        );
      }
    } else if (isPath) {
      note(
        'open',
        'the new servers do not have this path. Mount a volume there, and add the setting to `configuration`',
      );
    } else if (REPEATED.test(name) && configuration.has(fullName)) {
      note('open', '`configuration` takes each setting once, and has the first value');
    } else {
      const earlier = name === 'plugin_load_add' ? configuration.get(fullName) : undefined;
      // The last of `x` and `skip_x` counts, so keep their order.
      configuration.delete(fullName);
      configuration.set(fullName, [earlier ?? [], value ?? 'ON'].flat().join(';'));
      note('taken');
    }
  }
  for (const name of off) configuration.delete(name);
  return Object.fromEntries(configuration);
}
