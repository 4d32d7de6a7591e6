/**
 * Collects the settings of Bitnami's Redis or Valkey from the start script of the chart, and the files that it
 * includes.
 */
import { anyOf } from '../../../base/patterns';
import type { ChartWorkload } from '../../release/chart-workload';
import type { Fate } from '../../release/ledger';
import { CannotAdopt } from '../adopter';
import { linear } from '../../../manifest/linear';

export interface Settings {
  /** Directives that occur once, with one word as their value. */
  readonly single: { readonly [name: string]: string };
  /** The other lines. */
  readonly lines: readonly string[];
  /** The text of the start script. */
  readonly script: string;
}

const MANAGED_SETTINGS = anyOf(
  /^(?:port|bind|dir|protected-mode|daemonize|pidfile|logfile|supervised|replicaof|slaveof|replica-announce-\w+)$/,
  /^tls-(?:port|replication|cert-file|key-file|ca-cert-file|auth-clients)$/,
);
const PASSWORDS = /^(?:requirepass|masterauth|primaryauth)$/;
const NEEDS_FILES =
  /^(?:include|aclfile|user|unixsocket\w*|tls-\S+-(?:file|dir|pass)|(?:master|primary)user|cluster-\S+)$/;
/** Directives that add up. */
const REPEATED = /^(?:save|rename-command|loadmodule|client-output-buffer-limit)$/;
/** The commands that the scripts of the construct and of the steps use. */
const NEEDED = /^(?:config|info|client|ping|save|replicaof|slaveof|acl)$/i;

/** docker-library-redis, Dockerfile: Redis 8 has these modules. */
const MODULE = /^\S*\/((?:redisbloom|redisearch|rejson|redistimeseries)\.so)/;

export function settingsOf(server: ChartWorkload, product: string, hasModules: boolean): Settings {
  const path = /\/opt\/bitnami\/scripts\/start-scripts\/[\w-]+\.sh/.exec(server.commandLine.join(' '))?.[0];
  const script =
    path === undefined ? server.commandLine.find((each) => each.includes('ARGS=(')) : server.file(path)?.text;
  if (script === undefined) {
    throw new CannotAdopt(
      `the input lacks the start script of the chart for ${server.name}, whose settings decide ` +
        'which files hold the data. Give the command the ConfigMaps of the release, too',
    );
  }
  const found: { name: string; value: string }[] = [];
  const set = (line: string, note: (setting: string, fate: Fate, words?: string) => void): void => {
    const [, directive, value] = linear(/^\s*(\S+)\s*(.*?)\s*$/s).exec(line)!;
    const name = directive.toLowerCase();
    if (name === 'rename-command' && NEEDED.test(value.split(/\s/)[0])) {
      throw new CannotAdopt(
        `${server.name} has disabled or renamed ${value.split(/\s/)[0]}, which the steps need. ` + 'Enable it first',
      );
    }
    if (MANAGED_SETTINGS.test(name)) return note(name, 'replaced', 'the construct has its own');
    if (PASSWORDS.test(name)) {
      if (value.includes('$')) return note(name, 'taken');
      throw new CannotAdopt(
        `the password of ${server.name} is written in its configuration. ` +
          'Move it to a Secret first: auth.existingSecret',
      );
    }
    const isModule = name === 'loadmodule' && hasModules && MODULE.test(value);
    if (!isModule && (NEEDS_FILES.test(name) || name === 'loadmodule' || /\$|\/bitnami\//.test(value))) {
      return note(
        name,
        'open',
        'it depends on files or variables of the old pods. If the new ones have them, ' +
          'add it to the configuration of the engine',
      );
    }
    found.push({ name, value: isModule ? value.replace(MODULE, '/usr/local/lib/redis/modules/$1') : value });
    return note(name, 'taken');
  };

  const flags = [...script.matchAll(/^[ \t]*ARGS\+?=\((.*)\)[ \t]*$/gm)]
    .flatMap(([, words]) => words.match(/"[^"]*"|\S+/g) ?? [])
    .map((word) => word.replace(/^"(.+)"$/, '$1'));
  for (const flag of ` ${flags.join(' ')}`.split(' --').slice(1)) {
    const included = /^include \/opt\/bitnami\/\w+\/etc\/(\S+)$/.exec(flag)?.[1];
    const file = included === undefined ? undefined : server.file(`/opt/bitnami/${product}/mounted-etc/${included}`);
    if (included === undefined) {
      set(flag, (name, fate, words) => server.ledger.note(server.set, `flag --${name}`, fate, words));
    } else if (file !== undefined && file.text === undefined) {
      throw new CannotAdopt(
        `the input lacks the ConfigMap with ${included} of ${server.name}, ` +
          'which decides which files hold the data. Add it',
      );
    }
    for (const line of file?.text?.split(/\r?\n/).filter((each) => /^\s*[^\s#]/.test(each)) ?? []) {
      set(line, file!.note);
    }
  }
  const users = server.file(`/opt/bitnami/${product}/mounted-etc/users.acl`);
  if (users?.text?.trim()) users.note('all lines', 'open', 'declare the users with `addDatabase`');
  // The charts put these commands between the last argument and the start of the server.
  if (
    script
      .slice(script.lastIndexOf('ARGS+='))
      .split('\n')
      .slice(1)
      .some((line) => !/^\s*(?:$|#|fi\b|exec |\S*\/run\.sh )/.test(line))
  ) {
    server.ledger.note(
      server.set,
      'preExecCmds',
      'open',
      'the new servers do not run them. Add an init container to database.workload',
    );
  }
  server.mark(['command'], 'replaced', 'the construct has its own');
  server.mark(['args'], 'replaced', 'the construct has its own');
  server.markMounts(
    /^\/(?:health|opt\/bitnami\/(?:scripts\/start-scripts|[\w-]+\/mounted-etc))$/,
    'replaced',
    'the construct has its own',
  );

  const isSingle = ({ name, value }: (typeof found)[number]): boolean =>
    /^(?:""|[^\s"']+)$/.test(value) &&
    (!REPEATED.test(name) || (name === 'save' && found.every((each) => each.name !== name || each.value === value)));
  const lined = new Set(found.filter((each) => !isSingle(each)).map(({ name }) => name));
  return {
    single: Object.fromEntries(
      found.filter(({ name }) => !lined.has(name)).map(({ name, value }) => [name, value === '""' ? '' : value]),
    ),
    lines: found.filter(({ name }) => lined.has(name)).map(({ name, value }) => `${name} ${value}`),
    script,
  };
}
