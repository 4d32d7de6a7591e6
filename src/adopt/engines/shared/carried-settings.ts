/** Decisions that all engines with an AsEmptyDatabase share. */
import { versionOf } from './bitnami';
import { compared, parsed } from '../../../images/versions';
import { list, text } from '../../../manifest/values';
import { commented, type Props } from '../../program/code';
import type { MountedFile, ChartWorkload } from '../../release/chart-workload';
import type { Fate } from '../../release/ledger';
import { emptyDatabaseName } from '../../translate/empty-database';

export interface Setting {
  readonly name: string;
  /** Undefined if it comes from a Secret, a ConfigMap or the pod. */
  readonly value?: string;
  note(fate: Fate, words?: string): void;
}

/** The version of the release, or `otherwise` if the engine does not run it. */
export function supportedVersion(server: ChartWorkload, since: string, otherwise: string): string {
  const version = versionOf(server);
  if (compared(version, parsed(since)) >= 0) return [...version, 0, 0].slice(0, 3).join('.');
  server.mark(
    ['image'],
    'open',
    `the engine runs ${since} or later, so the new servers have ${otherwise}. Test your clients with it`,
  );
  return otherwise;
}

/** The next odd number: an even number of voters survives no more losses than one less. */
export function voters(server: ChartWorkload): number {
  if (server.replicas % 2 === 1) return server.replicas;
  server.account.mark(
    server.set,
    ['spec', 'replicas'],
    'replaced',
    'the servers vote, so the new database has an odd number',
  );
  return server.replicas + 1;
}

/** The lines `name = value` or `name: value` of a file. */
export function linesOf(server: ChartWorkload, file: MountedFile | undefined): Setting[] {
  if (file === undefined) return [];
  if (file.text === undefined) {
    server.account.note(
      server.set,
      file.path,
      'open',
      'its ConfigMap is not in the input. Add the settings that you need to `configuration`',
      server.path,
    );
  }
  return (file.text ?? '')
    .split('\n')
    .filter((line) => /^\s*[^#\s]/.test(line))
    .map((line, index) => {
      const [, name = `line ${index + 1}`, value] = /^([\w.-]+)\s*[=:]\s*(\S.*?)\s*$/.exec(line) ?? [];
      return { name, value, note: (fate, words) => file.note(name, fate, words) };
    });
}

/** The variables with a prefix, under the names that `nameOf` gives them. Those without such a name are left out. */
export const variablesOf = (
  server: ChartWorkload,
  prefix: string,
  nameOf: (rest: string) => string | undefined,
): Setting[] =>
  list(server.container, 'env').flatMap((variable, index) => {
    const written = text(variable, 'name');
    const name = written.startsWith(prefix) ? nameOf(written.slice(prefix.length)) : undefined;
    const value = variable.valueFrom === undefined ? text(variable, 'value') : undefined;
    return name === undefined ? [] : [{ name, value, note: (fate, words) => server.mark(['env', index], fate, words) }];
  });

/** Settings that may have a password, a path of the old image, or a value that is not known here. */
const isUnsafe = ({ name, value }: Setting): boolean =>
  value === undefined || /pass|secret|token|jaas|credential/i.test(name) || /\/bitnami\/|\$\(/.test(value);

/** @param own the settings that the engine chooses, such as addresses */
export function configurationOf(settings: readonly Setting[], own: RegExp): { [name: string]: string } {
  return Object.fromEntries(
    settings.flatMap((setting) => {
      const { name, value, note } = setting;
      if (own.test(name) || value === '') note('replaced', 'the construct has its own');
      else if (isUnsafe(setting)) note('open', 'its value was not copied. If you need it, add it to `configuration`');
      else note('taken');
      return own.test(name) || !value || isUnsafe(setting) ? [] : [[name, value]];
    }),
  );
}

/** A new Secret, because `helm uninstall` deletes that of the release. */
export function newSecret(server: ChartWorkload, kind: 'credentials' | 'tls', keys: string): Props {
  const name = `${emptyDatabaseName(server)}-${kind}`;
  server.account.note(server.set, `${kind}SecretName`, 'open', `create the Secret ${name} with ${keys}`, server.path);
  return { [`${kind}SecretName`]: commented(`Create it first, with ${keys}.`, name) };
}

export const newCertificate = (server: ChartWorkload): Props =>
  newSecret(server, 'tls', 'the keys tls.crt, tls.key and ca.crt');

/**
 * Marks what only the scripts of a chart and its image need.
 *
 * @param variables the variables of the image, and `containers` the init containers of the chart
 */
export function accountForScripts(server: ChartWorkload, variables: RegExp, containers: RegExp): void {
  const words = 'only the scripts of the chart and its image needed it';
  server.variables(new RegExp(`${variables.source}|(?:MY_)?POD_\\w+|MY_STS_NAME|K8S_\\w+`), 'replaced', words);
  server.containers(new RegExp(`^(?:${containers.source}|volume-permissions)$`), 'replaced', words);
  server.mounts(
    /^\/scripts\/|^\/opt\/bitnami\/.*\/(?:secrets|certs)(?:\/|$)/,
    'replaced',
    'the construct mounts its own scripts, passwords and certificates',
  );
  for (const field of ['command', 'lifecycle']) {
    if (/\/scripts\/|bitnami/.test(JSON.stringify(server.container[field] ?? ''))) {
      server.mark([field], 'replaced', words);
    }
  }
}

/** Whether the release has an exporter, as a container or as a port. The construct has its own. */
export const hasMetrics = (server: ChartWorkload): true | undefined =>
  server.containers(
    /^(?:metrics|jmx-exporter)$/,
    'replaced',
    'the construct has its own exporter, whose metrics may have other names',
  ).length > 0 ||
  server.objects.some(
    ({ kind, name }) =>
      kind !== 'ConfigMap' &&
      ((name.startsWith(server.name) && name.endsWith('-metrics')) || (/Monitor$/.test(kind) && name === server.name)),
  ) ||
  undefined;
