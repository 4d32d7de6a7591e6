/** Reads the settings of a container from its command line, its variables and its mounted files. */
import { settingsText } from './mounted-scripts';
import { type ConfigKind, configNamed, valuesOf } from './names/configs';
import { type Place, environmentOf } from './names/environment';
import { expand } from './names/expand';
import { commandLine } from '../images/container';
import type { Settings } from '../images/settings';
import { toValue } from '../manifest/node';
import type { Container, Json, JsonObject, Manifests } from '../manifest/objects';
import { asJson, isObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { list, object, text } from '../manifest/values';
import { readYaml } from '../manifest/yaml';

type Entry = readonly [name: string, value: string];

/** Many rules ask for the same container, and many sets may mount the same file. */
const cacheOf = perObject((_: Manifests) => ({
  settings: new WeakMap<Container, Settings>(),
  lines: new Map<string, readonly Entry[]>(),
}));

export function settingsOf(container: Container, place: Place): Settings {
  const cache = cacheOf(place.manifests).settings;
  const settings = cache.get(container) ?? readSettings(container, place);
  cache.set(container, settings);
  return settings;
}

function readSettings(container: Container, place: Place): Settings {
  const files = filesOf(container, place);
  const variables = variablesOf(container, place, files);
  const command = expand(commandLine(container), (name) => variables.get(name));
  // The images of Bitnami append these variables to the command line of the server.
  const extra = [...variables].filter(([name]) => /^(?:MONGODB|MYSQL|MARIADB)_EXTRA_FLAGS$/.test(name));
  const options = new Map([...optionsOf(command), ...extra.flatMap(([, flags = '']) => optionsOf(flags))]);
  const cache = cacheOf(place.manifests).lines;
  const words = command.split(/[\s;]+/);
  const texts = [...files].map(([path, file]) => settingsText(path, file, words));
  for (const each of texts) if (!cache.has(each)) cache.set(each, linesOf(each));
  const lines = new Map(texts.flatMap((each) => cache.get(each)!));
  const values = new Map([...lines, ...variables, ...options]);
  const isGiven = (kind: ConfigKind, field: string): boolean =>
    list(asJson(container), 'envFrom')
      .map((source) => text(object(source, field), 'name'))
      .every((name) => name === '' || valuesIn(place, kind, name).size > 0);
  const hasAllConfigMaps = isGiven('ConfigMap', 'configMapRef');
  return {
    options,
    variables,
    lines,
    values,
    files,
    command,
    hasAllConfigMaps,
    isWhole: hasAllConfigMaps && isGiven('Secret', 'secretRef'),
    text: [command, ...files.values()].join('\n'),
    everything: [
      `${container.image ?? ''} ${command.replaceAll('\n', ' ')}`,
      ...[...values].map(([name, value = '?']) => `${name}=${value}`),
      ...files.values(),
    ].join('\n'),
  };
}

function variablesOf(container: Container, place: Place, files: Settings['files']): Settings['variables'] {
  const { env = [] } = container;
  const unknown = env.filter(({ valueFrom }) => valueFrom !== undefined).map(({ name }) => [name, undefined] as const);
  const variables = [...unknown, ...environmentOf(container, place).values, ...secretVariables(container, place)];
  // The official images read `POSTGRES_PASSWORD_FILE` in the place of `POSTGRES_PASSWORD`.
  const inFiles = variables.flatMap(([name, value]): Entry[] =>
    name.endsWith('_FILE') && value !== undefined && files.has(value)
      ? [[name.slice(0, -'_FILE'.length), files.get(value)!]]
      : [],
  );
  return new Map([...variables, ...inFiles]);
}

function valuesIn({ set, manifests }: Place, kind: ConfigKind, name: string): ReadonlyMap<string, string> {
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

export function variablesFromSecrets(container: Container, place: Place): SecretVariable[] {
  const { env = [] } = container;
  const imported = list(asJson(container), 'envFrom').flatMap((source) => {
    const secret = text(object(source, 'secretRef'), 'name');
    return [...valuesIn(place, 'Secret', secret)].map(([key, value]) => ({
      name: `${text(source, 'prefix')}${key}`,
      value,
      secret,
      key,
    }));
  });
  const single = env.flatMap(({ name, valueFrom = {} }) => {
    const [secret, key] = ['name', 'key'].map((field) => text(object(valueFrom, 'secretKeyRef'), field));
    const value = valuesIn(place, 'Secret', secret).get(key);
    return value === undefined ? [] : [{ name, value, secret, key }];
  });
  const own = new Set(env.map(({ name }) => name));
  return [...imported.filter(({ name }) => !own.has(name)), ...single];
}

const secretVariables = (container: Container, place: Place): Entry[] =>
  variablesFromSecrets(container, place).map(({ name, value }) => [name, value]);

/** The texts of mounted ConfigMaps and Secrets by path. */
function filesOf({ volumeMounts = [] }: Container, place: Place): ReadonlyMap<string, string> {
  const { volumes = [] } = place.set.object.spec.template.spec;
  return new Map(
    volumeMounts.flatMap(({ name, mountPath, subPath = '' }) => {
      const volume = volumes.find((each) => each.name === name);
      const files = volume === undefined ? [] : filesIn(asJson(volume), place);
      return files.flatMap(([path, value]): Entry[] => {
        if (subPath === path) return [[mountPath, value]];
        return subPath === '' ? [[`${mountPath.replace(/\/$/, '')}/${path}`, value]] : [];
      });
    }),
  );
}

function filesIn(volume: JsonObject, place: Place): Entry[] {
  const sources = [volume, ...list(object(volume, 'projected'), 'sources')];
  return sources.flatMap((source) => {
    const [config, secret] = [object(source, 'configMap'), object(source, 'secret')];
    const name = text(secret, 'secretName') || text(secret, 'name');
    const values = new Map([...valuesIn(place, 'ConfigMap', text(config, 'name')), ...valuesIn(place, 'Secret', name)]);
    const items = [...list(config, 'items'), ...list(secret, 'items')];
    return items.length === 0
      ? [...values]
      : items.flatMap((item): Entry[] => {
          const value = values.get(text(item, 'key'));
          return value === undefined ? [] : [[text(item, 'path'), value]];
        });
  });
}

/** `net.tls.mode` for nested YAML; otherwise lines such as `max_connections = 100` and `dir /data`. */
function linesOf(file: string): Entry[] {
  const document = readYaml(file);
  const value = document.problem === undefined && document.node !== undefined ? toValue(document.node) : undefined;
  if (isObject(value)) return leavesOf(value, '');
  return file.split('\n').flatMap((line): Entry[] => {
    const [, name, written] = /^([\w.-]+)(?:\s*[=:]|\s)(.*)$/s.exec(line.trim()) ?? [];
    return name === undefined ? [] : [[name, unquoted(written.split(/\s#/)[0].trim())]];
  });
}

const leavesOf = (value: Json | undefined, path: string): Entry[] =>
  isObject(value)
    ? Object.entries(value).flatMap(([name, inner]) => leavesOf(inner, path === '' ? name : `${path}.${name}`))
    : [[path, typeof value === 'object' ? JSON.stringify(value) : String(value)]];

/** `--name=value`, `--name value` and `-c name=value`. An option without a value is `true`. */
const optionsOf = (command: string): Entry[] =>
  [
    ...command.matchAll(
      /(?:^|\s)(?:-c\s+(?=[\w.-]+=)|-[ED](?=\w+\.)|--?)([A-Za-z][\w.-]*)(?:=(\S*)|\s+(?![\s-])(\S+))?/g,
    ),
  ].map(([, name, ...values]) => [name, unquoted(values.find((value) => value !== undefined) ?? 'true')]);

const unquoted = (value: string): string => value.replace(/^(["'])(.*)\1$/, '$2');
