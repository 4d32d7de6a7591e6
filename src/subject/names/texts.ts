/** The texts that the containers of a pod read: variables, commands, arguments and mounted ConfigMaps. */
import { configNamed, textsOf } from './configs';
import { type Environment, OWN, type Place, environmentOf } from './environment';
import { bounded, expand } from './expand';
import { engineOf } from '../../images';
import { startOf } from '../../images/container';
import type { Location } from '../../manifest/diagnostic';
import type { Container, JsonObject, PodSpec } from '../../manifest/objects';
import { asJson } from '../../manifest/objects';
import { list, object, text } from '../../manifest/values';

/** A text, with the values of variables filled in. */
export interface PodText {
  readonly text: string;
  /** The name of the variable whose value it is, or an empty text. */
  readonly key: string;
  readonly where: () => Location;
  /** From a mounted ConfigMap: scripts of the image may change it before it is used. */
  readonly isMounted?: true;
  /** A variable whose short names are those of nodes, or that a start script may add a domain to. */
  readonly mayBeCompleted?: boolean;
}

const POD = ['spec', 'template', 'spec'];

/** The arguments and variables of a container. */
export function textsOfContainer(container: Container, path: readonly (string | number)[], place: Place): PodText[] {
  const environment = environmentOf(container, place);
  const { command = [], args = [], env = [] } = container;
  const engine = engineOf(container);
  const isScript = startOf(container, engine) === 'script';
  const at =
    (...more: (string | number)[]) =>
    () =>
      place.set.at(...path, ...more);
  const filled = (each: string): string =>
    inShell(
      expand(each, (name) => environment.values.get(name)),
      environment,
      place,
    );
  return [
    ...command.map((each, index) => ({ text: filled(each), key: '', where: at('command', index) })),
    ...args.map((each, index) => ({ text: filled(each), key: '', where: at('args', index) })),
    ...env.flatMap(({ name, value }, index) =>
      value === undefined
        ? []
        : [
            {
              text: environment.values.get(name) ?? value,
              key: name,
              where: at('env', index, 'value'),
              mayBeCompleted: isScript || engine?.nodeNames?.variables.includes(name),
            },
          ],
    ),
  ];
}

/** The texts that the pods of a set read, as far as they are among the files. */
export function textsOfPod(place: Place): PodText[] {
  const pod = place.set.object.spec.template.spec;
  return [
    ...(['initContainers', 'containers'] as const).flatMap((field) =>
      (pod[field] ?? []).flatMap((container, index) => textsOfContainer(container, [...POD, field, index], place)),
    ),
    ...mountedConfigs(pod).flatMap((name) => {
      const config = configNamed(place.manifests, place.set.namespace, 'ConfigMap', name);
      return config === undefined
        ? []
        : textsOf(config).map(([key, each]) => ({
            text: inShell(each, { values: new Map(), unexpanded: [] }, place),
            key: '',
            where: () => config.at('data', key),
            isMounted: true as const,
          }));
    }),
  ];
}

function mountedConfigs({ volumes = [] }: PodSpec): string[] {
  const sources = volumes.flatMap((volume: JsonObject) => [volume, ...list(object(volume, 'projected'), 'sources')]);
  const names = sources.map((source) => text(object(source, 'configMap'), 'name'));
  return [...new Set(names.filter((name) => name !== ''))];
}

const HOSTNAME = /\$\(hostname(?: -s)?\)|`hostname(?: -s)?`|\$\{?HOSTNAME\b(?:\}|(?!\{))/g;
const VARIABLE = /\$(?:\{(\w+)\}|(\w+))/g;
const COMMENT = /^[ \t]*(?:#|\/\/).*$/gm;

/** A script as the shell expands it, as far as the values are known before it runs. */
function inShell(script: string, { values }: Environment, { set }: Place): string {
  const { hostNetwork } = asJson(set.object.spec.template.spec);
  const ownName = hostNetwork === true ? undefined : `${set.name}-${OWN}`;
  const named = ownName === undefined ? script : script.replace(HOSTNAME, ownName);
  const valueOf = bounded((name) => values.get(name));
  return named
    .replace(COMMENT, '')
    .replace(VARIABLE, (written, braced?: string, bare?: string) => valueOf(braced ?? bare ?? '') ?? written);
}
