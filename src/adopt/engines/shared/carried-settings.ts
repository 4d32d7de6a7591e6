/** Decisions that all engines with an AsEmptyDatabase share. */
import { versionOf } from './bitnami';
import { compared, parsed } from '../../../images/versions';
import { commented, type Props, call } from '../../program/code';
import type { MountedFile, ChartWorkload } from '../../release/chart-workload';
import type { Fate } from '../../release/ledger';
import { emptyDatabaseName } from '../../translate/empty-database';
import { anyOf, wholly } from '../../../base/patterns';
import { linear } from '../../../manifest/linear';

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
  server.ledger.mark(
    server.set,
    ['spec', 'replicas'],
    'replaced',
    'the servers vote, so the new database has an odd number',
  );
  return server.replicas + 1;
}

/** The lines `name = value` or `name: value` of a file. */
export function fileSettings(server: ChartWorkload, file: MountedFile | undefined): Setting[] {
  if (file === undefined) return [];
  if (file.text === undefined) {
    server.ledger.note(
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
      const [, name = `line ${index + 1}`, value] = linear(/^([\w.-]+)\s*[=:]\s*(\S.*?)\s*$/).exec(line) ?? [];
      return { name, value, note: (fate, words) => file.note(name, fate, words) };
    });
}

/** The variables with a prefix, under the names that `settingName` gives them. Those without a name are left out. */
export function variableSettings(
  server: ChartWorkload,
  prefix: string,
  settingName: (rest: string) => string | undefined,
): Setting[] {
  const settings: Setting[] = [];
  for (const [index, variable] of server.env.entries()) {
    if (!variable.name.startsWith(prefix)) continue;
    const name = settingName(variable.name.slice(prefix.length));
    if (name === undefined) continue;
    const value = variable.valueFrom === undefined ? (variable.value ?? '') : undefined;
    settings.push({ name, value, note: (fate, words) => server.mark(['env', index], fate, words) });
  }
  return settings;
}

/** Whether a setting may have a password, a path of the old image, or a reference to a variable. */
const isUnsafe = (name: string, value: string): boolean =>
  /pass|secret|token|jaas|credential/i.test(name) || /\/bitnami\/|\$\(/.test(value);

/** @param own the settings that the engine chooses, such as addresses */
export function takeSettings(settings: readonly Setting[], own: RegExp): { [name: string]: string } {
  const taken = new Map<string, string>();
  for (const setting of settings) {
    const { name, value, note } = setting;
    if (own.test(name) || value === '') {
      note('replaced', 'the construct has its own');
    } else if (value === undefined || isUnsafe(name, value)) {
      note('open', 'its value was not copied. If you need it, add it to `configuration`');
    } else {
      note('taken');
      taken.set(name, value);
    }
  }
  return Object.fromEntries(taken);
}

/** A new Secret, because `helm uninstall` deletes the Secret of the release. */
export function newSecret(server: ChartWorkload, kind: 'credentials' | 'tls', keys: string): Props {
  const name = `${emptyDatabaseName(server)}-${kind}`;
  const [property, value] =
    kind === 'tls' ? ['tlsSecretName', name] : ['credentials', call('Credentials.fromSecretName', name)];
  server.ledger.note(server.set, property, 'open', `create the Secret ${name} with ${keys}`, server.path);
  return { [property]: commented(`Create it first, with ${keys}.`, value) };
}

export const newCertificate = (server: ChartWorkload): Props =>
  newSecret(server, 'tls', 'the keys tls.crt, tls.key and ca.crt');

/**
 * Marks what only the scripts of a chart and its image need.
 *
 * @param variables the variables of the image, and `containers` the init containers of the chart
 */
export function markChartScripts(server: ChartWorkload, variables: RegExp, containers: RegExp): void {
  const words = 'only the scripts of the chart and its image needed it';
  server.markVariables(anyOf(variables, /(?:MY_)?POD_\w+|MY_STS_NAME|K8S_\w+/), 'replaced', words);
  server.markContainers(wholly(anyOf(containers, /volume-permissions/)), 'replaced', words);
  server.markMounts(
    /^\/scripts\/|^\/opt\/bitnami\/.*\/(?:secrets|certs)(?:\/|$)/,
    'replaced',
    'the construct mounts its own scripts, passwords and certificates',
  );
  for (const field of ['command', 'lifecycle'] as const) {
    if (/\/scripts\/|bitnami/.test(JSON.stringify(server.container[field] ?? ''))) {
      server.mark([field], 'replaced', words);
    }
  }
}

/** Whether the release has an exporter, as a container or as a port. The construct has its own. */
export function hasMetrics(server: ChartWorkload): true | undefined {
  const words = 'the construct has its own exporter, whose metrics may have other names';
  if (server.markContainers(/^(?:metrics|jmx-exporter)$/, 'replaced', words).length > 0) return true;
  for (const { kind, name } of server.objects) {
    if (kind !== 'ConfigMap' && name.startsWith(server.name) && name.endsWith('-metrics')) return true;
    if (kind.endsWith('Monitor') && name === server.name) return true;
  }
  return undefined;
}
