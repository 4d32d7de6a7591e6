/** Reads the settings of a container from its command line, its variables and its mounted files. */
import { settingsText } from './mounted-scripts';
import { type ConfigKind, configNamed, valuesOf } from './names/configs';
import { environmentOf, type PodContext } from './names/environment';
import { expand } from './names/expand';
import { commandLine } from '../images/container';
import type { Settings } from '../images/settings';
import type { Container, SecretProjection, Volume } from '../manifest/api/types';
import { isObject, type Json } from '../manifest/json';
import type { Manifests } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { yamlValue } from '../manifest/yaml';
import { ownOptions } from './database/options';

type Entry = readonly [name: string, value: string];

/** Many rules ask for the same container, and many sets may mount the same file. */
const cacheOf = perObject((_: Manifests) => ({
  settings: new WeakMap<Container, Settings>(),
  lines: new Map<string, readonly Entry[]>(),
}));

export function settingsOf(container: Container, context: PodContext): Settings {
  const cache = cacheOf(context.manifests).settings;
  const settings = cache.get(container) ?? readSettings(container, context);
  cache.set(container, settings);
  return settings;
}

function readSettings(container: Container, context: PodContext): Settings {
  const files = mountedFiles(container, context);
  const variables = variablesOf(container, context, files);
  const command = expand(commandLine(container), (name) => variables.get(name));
  // The images of Bitnami append these variables to the command line of the server.
  const extra = [...variables].filter(([name]) => /^(?:MONGODB|MYSQL|MARIADB)_EXTRA_FLAGS$/.test(name));
  const options = new Map([
    ...ownOptions(context.set, container),
    ...parseOptions(command),
    ...extra.flatMap(([, flags = '']) => parseOptions(flags)),
  ]);
  const cache = cacheOf(context.manifests).lines;
  const words = command.split(/[\s;]+/);
  const texts = [...files].map(([path, file]) => settingsText(path, file, words));
  for (const text of texts) if (!cache.has(text)) cache.set(text, parseSettings(text));
  const lines = new Map(texts.flatMap((text) => cache.get(text)!));
  const values = new Map([...lines, ...variables, ...options]);
  const { envFrom = [] } = container;
  const isGiven = (kind: ConfigKind, name?: string): boolean => !name || valuesOfConfig(context, kind, name).size > 0;
  const hasAllConfigMaps = envFrom.every(({ configMapRef }) => isGiven('ConfigMap', configMapRef?.name));
  return {
    options,
    variables,
    lines,
    values,
    files,
    command,
    hasAllConfigMaps,
    isWhole: hasAllConfigMaps && envFrom.every(({ secretRef }) => isGiven('Secret', secretRef?.name)),
    text: [command, ...files.values()].join('\n'),
    everything: [
      `${container.image ?? ''} ${command.replaceAll('\n', ' ')}`,
      ...[...values].map(([name, value = '?']) => `${name}=${value}`),
      ...files.values(),
    ].join('\n'),
  };
}

function variablesOf(container: Container, context: PodContext, files: Settings['files']): Settings['variables'] {
  const { env = [] } = container;
  const unknown = env.filter(({ valueFrom }) => valueFrom !== undefined).map(({ name }) => [name, undefined] as const);
  const variables = [...unknown, ...environmentOf(container, context).values, ...secretVariables(container, context)];
  // The official images read `POSTGRES_PASSWORD_FILE` in the place of `POSTGRES_PASSWORD`.
  const inFiles = variables.flatMap(([name, value]): Entry[] => {
    if (!name.endsWith('_FILE') || value === undefined || !files.has(value)) return [];
    return [[name.slice(0, -'_FILE'.length), files.get(value)!]];
  });
  return new Map([...variables, ...inFiles]);
}

function valuesOfConfig({ set, manifests }: PodContext, kind: ConfigKind, name: string): ReadonlyMap<string, string> {
  const config = configNamed(manifests, set.namespace, kind, name);
  return config === undefined ? new Map() : valuesOf(config);
}

/** A variable that a container gets from a Secret among the files. */
export interface SecretVariable {
  readonly name: string;
  readonly value: string;
  readonly secret: string;
  readonly key: string;
}

export function variablesFromSecrets({ env = [], envFrom = [] }: Container, context: PodContext): SecretVariable[] {
  const variables: SecretVariable[] = [];
  const overridden = new Set(env.map(({ name }) => name));
  for (const { secretRef, prefix = '' } of envFrom) {
    const secret = secretRef?.name ?? '';
    for (const [key, value] of valuesOfConfig(context, 'Secret', secret)) {
      if (!overridden.has(prefix + key)) variables.push({ name: prefix + key, value, secret, key });
    }
  }
  for (const { name, valueFrom } of env) {
    if (valueFrom?.secretKeyRef === undefined) continue;
    const { name: secret = '', key } = valueFrom.secretKeyRef;
    const value = valuesOfConfig(context, 'Secret', secret).get(key);
    if (value !== undefined) variables.push({ name, value, secret, key });
  }
  return variables;
}

const secretVariables = (container: Container, context: PodContext): Entry[] =>
  variablesFromSecrets(container, context).map(({ name, value }) => [name, value]);

/** The texts of mounted ConfigMaps and Secrets by path. */
function mountedFiles({ volumeMounts = [] }: Container, context: PodContext): ReadonlyMap<string, string> {
  const { volumes = [] } = context.set.object.spec.template.spec;
  const files = new Map<string, string>();
  for (const { name, mountPath, subPath = '' } of volumeMounts) {
    const volume = volumes.find((candidate) => candidate.name === name);
    if (volume === undefined) continue;
    for (const [path, content] of volumeFiles(volume, context)) {
      if (subPath === path) files.set(mountPath, content);
      else if (subPath === '') files.set(`${mountPath.replace(/\/$/, '')}/${path}`, content);
    }
  }
  return files;
}

/** Without items, each key is a file. */
function configFiles(context: PodContext, kind: ConfigKind, { name = '', items = [] }: SecretProjection = {}): Entry[] {
  const values = valuesOfConfig(context, kind, name);
  if (items.length === 0) return [...values];
  return items.filter(({ key }) => values.has(key)).map(({ key, path }) => [path, values.get(key)!]);
}

function volumeFiles({ configMap, secret, projected }: Volume, context: PodContext): Entry[] {
  const sources = projected?.sources ?? [{ configMap, secret: { name: secret?.secretName, items: secret?.items } }];
  return sources.flatMap((source) => [
    ...configFiles(context, 'ConfigMap', source.configMap),
    ...configFiles(context, 'Secret', source.secret),
  ]);
}

/** `net.tls.mode` for nested YAML; otherwise lines such as `max_connections = 100` and `dir /data`. */
function parseSettings(file: string): Entry[] {
  const value = yamlValue(file);
  if (isObject(value)) return leavesOf(value, '');
  return file.split('\n').flatMap((line): Entry[] => {
    const [, name, rest] = /^([\w.-]+)(?:\s*[=:]|\s)(.*)$/s.exec(line.trim()) ?? [];
    return name === undefined ? [] : [[name, unquoted(rest.split(/\s#/)[0].trim())]];
  });
}

function leavesOf(value: Json | undefined, path: string): Entry[] {
  if (isObject(value)) {
    return Object.entries(value).flatMap(([name, inner]) => leavesOf(inner, path === '' ? name : `${path}.${name}`));
  }
  return [[path, typeof value === 'object' ? JSON.stringify(value) : String(value)]];
}

/** `--name=value`, `--name value` and `-c name=value`. An option without a value is `true`. */
const parseOptions = (command: string): Entry[] =>
  [
    ...command.matchAll(
      /(?:^|\s)(?:-c\s+(?=[\w.-]+=)|-[ED](?=\w+\.)|--?)([A-Za-z][\w.-]*)(?:=(\S*)|\s+(?![\s-])(\S+))?/g,
    ),
  ].map(([, name, ...values]) => [name, unquoted(values.find((value) => value !== undefined) ?? 'true')]);

const unquoted = (value: string): string => value.replace(/^(["'])(.*)\1$/, '$2');
