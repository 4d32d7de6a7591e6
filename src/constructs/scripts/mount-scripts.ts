/** Replaces the scripts in the commands of a rendered pod by files of a ConfigMap. */
import { PINNED } from './script';
import { COMMANDS_ANNOTATION } from '../../manifest/annotations';
import { originOf } from '../../manifest/scripts';
import * as kplus from '../kplus';
import { Container, containersOf, Pod } from '../render/workloads';
import { checksumOfFiles } from './checksum';

/** A migration also has the volumes of its application. */
const VOLUME = 'database-scripts';

/** The texts of scripts, by their keys in the ConfigMap. */
export type ScriptTexts = Map<string, string>;

/**
 * Each file is mounted with `subPath`, so that a probe keeps its script until the checksum has replaced the pod. The
 * volume lists its keys, so that the kubelet waits for a ConfigMap that is applied after the pod.
 *
 * @param texts the scripts of other pods. The scripts of this pod are added to them
 */
export function mountScripts(pod: Pod, configMap: string, texts: ScriptTexts): void {
  const keys = new Set<string>();
  for (const container of containersOf(pod)) {
    const own = new Set(commandsOf(container).flatMap((command) => replaceScripts(command, texts)));
    for (const key of own) {
      container.volumeMounts ??= [];
      container.volumeMounts.push({ name: VOLUME, mountPath: `${PINNED}/${key}`, subPath: key });
      keys.add(key);
    }
  }
  if (keys.size === 0) return;
  const items = [...keys].map((key) => ({ key, path: key }));
  pod.spec.volumes = [...(pod.spec.volumes ?? []), { name: VOLUME, configMap: { name: configMap, items } }];
  const checksum = checksumOfFiles(Object.fromEntries(items.map(({ key }) => [key, texts.get(key)!])));
  pod.metadata = { ...pod.metadata, annotations: { ...pod.metadata?.annotations, [COMMANDS_ANNOTATION]: checksum } };
}

function commandsOf(container: Container): string[][] {
  const { command, lifecycle, livenessProbe, readinessProbe, startupProbe } = container as kplus.k8s.Container;
  const handlers = [startupProbe, livenessProbe, readinessProbe, lifecycle?.postStart, lifecycle?.preStop];
  return [command, ...handlers.map((handler) => handler?.exec?.command)].filter((each) => each !== undefined);
}

/**
 * `sh -c SCRIPT` becomes `sh -c '. FILE'`, which keeps `$0` and the arguments. A script that is an argument of another
 * becomes its path. Returns the keys.
 */
function replaceScripts(command: string[], texts: ScriptTexts): string[] {
  const keys: string[] = [];
  for (const [index, word] of command.entries()) {
    const key = originOf(word)?.replaceAll('/', '-');
    if (key === undefined) continue;
    if (!texts.has(key)) texts.set(key, word);
    // The key is taken by the same script with other values.
    if (texts.get(key) !== word) continue;
    const path = `${PINNED}/${key}`;
    command[index] = command[index - 1] === '-c' ? `. ${path}` : path;
    keys.push(key);
  }
  return keys;
}
