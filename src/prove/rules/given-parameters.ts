/** The parameters that the manifests give to the servers of a workload. */
import { settingsIn } from './data-mounts';
import { type LocatedContainer, podOf, runningContainers } from './pods';
import { engineOf } from '../../images';
import { startOf } from '../../images/container';
import { DIALECTS } from '../../images/parameters';
import { withUnderscores } from '../../images/parameters/dialect';
import { isProduct, type Product, productOf } from '../../images/parameters/table';
import { PATRONI } from '../../images/servers/patroni';
import type { Settings } from '../../images/settings';
import type { Container } from '../../manifest/api/types';
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../../manifest/json';
import type { Manifests } from '../../manifest/objects';
import { type ParameterLine, PARAMETERS_KEY, parseParameters } from '../../manifest/parameters-file';
import { yamlValue } from '../../manifest/yaml';
import type { Pods } from '../../subject/pods';
import { ownEngineOf } from '../../subject/database';

export interface GivenParameters extends LocatedContainer {
  readonly product: Product;
  readonly values: ReadonlyMap<string, string>;
  /** The same without the file that a running server reloads. */
  readonly atStart: ReadonlyMap<string, string>;
  /** The names that a running server reloads, and leaves out if they are wrong. Undefined if it never reloads. */
  readonly reloaded?: ReadonlySet<string>;
}

/** Without servers that a script of the user starts, which may give them anything. */
export function givenParameters(workload: Pods, manifests: Manifests): GivenParameters[] {
  const ownEngine = ownEngineOf(workload);
  return runningContainers(workload).flatMap(({ container, path }) => {
    const { name, image = '', command = [], args = [] } = container;
    const isOwn = isProduct(ownEngine) && name === ownEngine;
    const product = isOwn ? ownEngine : productOf(image);
    if (product === undefined) return [];
    if (!isOwn && startOf(container, engineOf(container)) === 'script') return [];
    const words = isOwn ? ownArguments(workload, container) : [...command, ...args];
    const { files } = settingsIn(workload, manifests, container);
    const values = new Map(DIALECTS[product].read(words, files));
    const given = { container, path, product, values, atStart: values };
    const file = isOwn ? files.get(`/etc/postgresql-configuration/${PARAMETERS_KEY}`) : undefined;
    const hasArguments = patroniSettings(workload) === undefined;
    // Only the postgresql.conf of the data directory includes that file.
    if (file === undefined || (hasArguments && values.has('config_file'))) return given;
    return withReloaded(given, parseParameters(file), hasArguments);
  });
}

/** @param hasArguments whether the given values are arguments, which override the file, and not defaults of Patroni */
function withReloaded(given: GivenParameters, lines: readonly ParameterLine[], hasArguments: boolean): GivenParameters {
  const values = new Map(given.values);
  const reloaded = new Set<string>();
  for (const [written, value] of lines) {
    const [name] = withUnderscores([written, '']);
    if (hasArguments && given.values.has(name)) continue;
    values.set(name, value);
    reloaded.add(name);
  }
  return { ...given, values, reloaded };
}

/** The settings of a container, with the parameters that a StatefulDatabase gives to Patroni as options. */
export function settingsWithParameters(workload: Pods, manifests: Manifests, container: Container): Settings {
  const settings = settingsIn(workload, manifests, container);
  if (engineOf(container) !== PATRONI) return settings;
  const given = givenParameters(workload, manifests).find((each) => each.container === container);
  return { ...settings, options: new Map([...settings.options, ...(given?.values ?? [])]) };
}

/**
 * The scripts of a StatefulDatabase pass their arguments on. The arguments of Galera have no dashes, and Patroni has
 * JSON.
 */
function ownArguments(workload: Pods, { name, args = [] }: Container): readonly string[] {
  if (name === 'mariadb') return args.map((word) => word.replace(/^(--)?/, '--'));
  const patroni = patroniSettings(workload);
  return patroni === undefined ? args : patroniArguments(yamlValue(patroni));
}

/** The configuration that a StatefulDatabase gives to Patroni, as JSON. */
export function patroniSettings(workload: Pods): string | undefined {
  const variables = podOf(workload).initContainers?.flatMap(({ env = [] }) => env);
  return variables?.find((variable) => variable.name === 'SETTINGS')?.value;
}

/** The configuration of a Patroni of others, in a variable or a file. Empty if the manifests do not show it. */
export function patroniAmong({ variables, files }: Settings): JsonObject {
  const texts = [...variables.values(), ...files.values()].filter((text) => text?.includes('bootstrap'));
  return texts.map((text) => objectOrEmpty(yamlValue(text!))).find(({ bootstrap }) => isObject(bootstrap)) ?? {};
}

/** Finds each map `parameters`. An empty value stands for one with a variable. */
export function patroniArguments(settings: Json | undefined): string[] {
  if (!isObject(settings)) return [];
  if (!isObject(settings.parameters)) return Object.values(settings).flatMap(patroniArguments);
  const entries = Object.entries(settings.parameters).filter(([, value]) => value !== '');
  return entries.map(([name, value]) => `--${name}=${value}`);
}
