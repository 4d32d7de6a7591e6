/** The texts that the containers of a pod read: variables, commands, arguments and mounted ConfigMaps. */
import { configNamed, textsOf } from './configs';
import { type Environment, environmentOf, OWN, type SetContext } from './environment';
import { bounded, expand } from './expand';
import { engineOf } from '../../images';
import { startOf } from '../../images/container';
import type { Container, PodSpec } from '../../manifest/api/types';
import type { Location } from '../../manifest/diagnostic';

/** A text, with the values of variables filled in. */
export interface PodText {
  readonly text: string;
  /** The name of the variable whose value it is, or an empty text. */
  readonly key: string;
  readonly where: () => Location;
  /** From a mounted ConfigMap: scripts of the image may change it before it is used. */
  readonly isMounted?: true;
  /** A variable whose short names are the names of nodes, or that a start script may add a domain to. */
  readonly mayBeCompleted?: boolean;
}

const POD = ['spec', 'template', 'spec'];

/** The arguments and variables of a container. */
export function textsOfContainer(
  container: Container,
  path: readonly (string | number)[],
  context: SetContext,
): PodText[] {
  const { values } = environmentOf(container, context);
  const engine = engineOf(container);
  const isScript = startOf(container, engine) === 'script';
  const texts: PodText[] = [];
  for (const field of ['command', 'args'] as const) {
    for (const [index, word] of (container[field] ?? []).entries()) {
      const expanded = expand(word, (name) => values.get(name));
      const where = () => context.set.at(...path, field, index);
      texts.push({ text: expandInShell(expanded, values, context), key: '', where });
    }
  }
  for (const [index, { name, value }] of (container.env ?? []).entries()) {
    if (value === undefined) continue;
    texts.push({
      text: values.get(name) ?? value,
      key: name,
      where: () => context.set.at(...path, 'env', index, 'value'),
      mayBeCompleted: isScript || engine?.nodeNames?.variables.includes(name),
    });
  }
  return texts;
}

/** The texts that the pods of a set read, as far as they are among the files. */
export function textsOfPod(context: SetContext): PodText[] {
  const pod = context.set.object.spec.template.spec;
  const texts = (['initContainers', 'containers'] as const).flatMap((field) =>
    (pod[field] ?? []).flatMap((container, index) => textsOfContainer(container, [...POD, field, index], context)),
  );
  for (const name of mountedConfigs(pod)) {
    const config = configNamed(context.manifests, context.set.namespace, 'ConfigMap', name);
    if (config === undefined) continue;
    for (const [key, file] of textsOf(config)) {
      const where = () => config.at('data', key);
      texts.push({ text: expandInShell(file, new Map(), context), key: '', where, isMounted: true });
    }
  }
  return texts;
}

function mountedConfigs({ volumes = [] }: PodSpec): Set<string> {
  const sources = volumes.flatMap((volume) => [volume, ...(volume.projected?.sources ?? [])]);
  return new Set(sources.flatMap(({ configMap }) => configMap?.name || []));
}

const HOSTNAME = /\$\(hostname(?: -s)?\)|`hostname(?: -s)?`|\$\{?HOSTNAME\b(?:\}|(?!\{))/g;
const VARIABLE = /\$(?:\{(\w+)\}|(\w+))/g;
const COMMENT = /^[ \t]*(?:#|\/\/).*$/gm;

/** A script as the shell expands it, as far as the values are known before it runs. */
function expandInShell(script: string, values: Environment['values'], { set }: SetContext): string {
  const { hostNetwork } = set.object.spec.template.spec;
  const ownName = hostNetwork === true ? undefined : `${set.name}-${OWN}`;
  const named = ownName === undefined ? script : script.replace(HOSTNAME, ownName);
  const valueOf = bounded((name) => values.get(name));
  return named
    .replace(COMMENT, '')
    .replace(VARIABLE, (reference, braced?: string, bare?: string) => valueOf(braced ?? bare ?? '') ?? reference);
}
