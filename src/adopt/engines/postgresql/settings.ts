/**
 * Collects the settings of Bitnami's PostgreSQL from its files, variables and flags, in the order of their precedence.
 */
import { anyOf } from '../../../base/patterns';
import type { MountedFile, ChartWorkload } from '../../release/chart-workload';
import type { Fate } from '../../release/ledger';
import { linear } from '../../../manifest/linear';

type Parameters = { [name: string]: string };

/** bitnami/containers, libpostgresql.sh: the variables that become a parameter, with the default of PostgreSQL. */
const VARIABLES: { readonly [variable: string]: readonly [parameter: string, otherwise?: string] } = {
  LOG_HOSTNAME: ['log_hostname', 'false'],
  LOG_CONNECTIONS: ['log_connections', 'false'],
  LOG_DISCONNECTIONS: ['log_disconnections', 'false'],
  LOG_LINE_PREFIX: ['log_line_prefix'],
  LOG_TIMEZONE: ['log_timezone'],
  CLIENT_MIN_MESSAGES: ['client_min_messages', 'notice'],
  SHARED_PRELOAD_LIBRARIES: ['shared_preload_libraries', ''],
  MAX_CONNECTIONS: ['max_connections'],
  TCP_KEEPALIVES_IDLE: ['tcp_keepalives_idle'],
  TCP_KEEPALIVES_INTERVAL: ['tcp_keepalives_interval'],
  TCP_KEEPALIVES_COUNT: ['tcp_keepalives_count'],
  STATEMENT_TIMEOUT: ['statement_timeout'],
  TIMEZONE: ['timezone'],
  WAL_LEVEL: ['wal_level', 'replica'],
  FSYNC: ['fsync', 'on'],
  DEFAULT_TOAST_COMPRESSION: ['default_toast_compression'],
  SYNCHRONOUS_COMMIT_MODE: ['synchronous_commit', 'on'],
};

/** Each variable of the image has both prefixes. */
export const spellings = (name: string): string[] => [`POSTGRESQL_${name}`, `POSTGRES_${name}`];

const NOT_UNDERSTOOD = 'the line was not understood. Add it to the parameters of the engine';

const MANAGED_SETTINGS = anyOf(
  /^(?:listen_addresses|port|data_directory|(?:hba|ident|external_pid)_file|unix_socket_\w+)$/,
  /^(?:ssl|ssl_(?:cert|key)_file|hot_standby|wal_keep_segments)$/,
);
const NEEDS_FILES = anyOf(
  /^(?:include\w*|(?:archive|restore|archive_cleanup|recovery_end|ssl_passphrase)_command)$/,
  /^(?:archive_(?:mode|library)|primary_\w+|ssl_\w+_(?:file|dir)|log_directory|krb_\w+)$/,
  /^(?:promote_trigger_file|password_encryption|synchronous_standby_names)$/,
);

/** The libraries of contrib that can be preloaded. */
const LIBRARIES = ['auth_delay', 'auto_explain', 'passwordcheck', 'pg_prewarm', 'pg_stat_statements'];

export function parametersOf(server: ChartWorkload, volume: string): Parameters {
  const parameters: Parameters = {};
  const set = (spelling: string, value: string, note: (fate: Fate, words?: string) => void): void => {
    const name = spelling.toLowerCase().replaceAll('-', '_');
    if (MANAGED_SETTINGS.test(name)) return note('replaced', 'the construct has its own');
    if (NEEDS_FILES.test(name) || name.startsWith('pgaudit.') || value.includes('/bitnami/')) {
      return note(
        'open',
        'it depends on files, programs or servers of the old pods. If the new ones have them, ' +
          'add it to the parameters of the engine',
      );
    }
    if (!name.endsWith('_preload_libraries')) {
      // Parameters become arguments of the container, in which Kubernetes replaces `$(NAME)`.
      parameters[name] = value.replaceAll('$(', '$$$$(');
      return note('taken');
    }
    const libraries = value.split(/[\s,]+/).filter((each) => each !== '');
    const known = libraries.filter((library) => LIBRARIES.includes(library));
    const missing = libraries.filter((library) => !LIBRARIES.includes(library));
    if (known.length > 0) parameters[name] = known.join(',');
    if (missing.length === 0) return note('taken');
    // The chart always loads pgaudit, which logs nothing without pgaudit.log.
    if (missing.every((library) => library === 'pgaudit')) return note('replaced', 'the official image has no pgaudit');
    return note(
      'open',
      `the official image lacks ${missing.join(', ')}. Give the construct an image that has it, and add the parameter`,
    );
  };
  const read = (file: MountedFile): void => {
    for (const line of (file.text ?? '').split(/\r?\n/).filter((each) => /^\s*[^\s#]/.test(each))) {
      const [, name, inQuotes, bare] =
        linear(/^\s*([\w.]+)\s*=?\s*(?:'((?:[^'\\]|''|\\.)*)'|([^\s#']*))\s*(?:#.*)?$/).exec(line) ?? [];
      if (name === undefined) {
        file.note(/[\w.]+/.exec(line)?.[0] ?? 'a line', 'open', NOT_UNDERSTOOD);
      } else if (name === 'include_dir' && (inQuotes ?? bare) === 'conf.d') {
        file.note(name, 'taken');
      } else {
        set(name, inQuotes?.replace(/''|\\(.)/g, (_, escaped?: string) => escaped ?? "'") ?? bare, (fate, words) =>
          file.note(name, fate, words),
        );
      }
    }
  };

  const files = server.filesIn(`${volume}/conf`);
  const main = files.find(({ path }) => path.endsWith('/postgresql.conf'));
  if (main) read(main);
  for (const [variable, [name, otherwise]] of Object.entries(VARIABLES)) {
    const names = new RegExp(spellings(variable).join('|'));
    const value = server.peek(...spellings(variable));
    if (value === undefined) continue;
    if (main) server.markVariables(names, 'replaced', 'the image ignores it beside your postgresql.conf');
    else if (value === otherwise) server.markVariables(names, 'taken');
    else set(name, value, (fate, words) => server.markVariables(names, fate, words));
  }
  const more = server.filesIn(`${volume}/conf/conf.d`).filter(({ path }) => path.endsWith('.conf'));
  more.forEach(read);
  for (const file of files.filter((each) => each !== main)) {
    file.note(
      'all lines',
      'open',
      'the construct lets every role log in from everywhere, with its password. Restrict that with `clients`',
    );
  }
  for (const [folder, found] of [
    [`${volume}/conf`, files],
    [`${volume}/conf/conf.d`, more],
  ] as const) {
    const mount = server.mountAt(`${folder}/any`);
    if (mount?.volume?.configMap === undefined) continue;
    const unread = 'its ConfigMap is not in the input, so its settings are missing. Add it to the input';
    server.mark(['volumeMounts', mount.index], found.length > 0 ? 'taken' : 'open', found.length > 0 ? '' : unread);
  }
  const flags = server.peek(...spellings('EXTRA_FLAGS')) ?? '';
  if (/^(?:(?:-c\s*|--)[\w.-]+=[^\s'"]*(?:\s+|$))+$/.test(flags.trimStart())) {
    server.take(...spellings('EXTRA_FLAGS'));
    for (const [, name, value] of flags.matchAll(linear(/(?:-c\s*|--)([\w.-]+)=(\S*)/g))) {
      set(name, value, (fate, words) => server.ledger.note(server.set, `EXTRA_FLAGS: ${name}`, fate, words));
    }
  }
  return parameters;
}
