import { foundInPods, placedContainers, podRule } from './pod-rule';
import { inProse } from '../../base/format';
import type { Container } from '../../manifest/api/types';
import type { Manifests } from '../../manifest/objects';
import { startCommand } from '../../manifest/scripts';
import { configNamed, keysOf, valuesOf } from '../../subject/names/configs';
import { type PodGroup } from '../../subject/pod-groups';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/script-variables';

const SHELL_SCRIPT = /^# From cdk8s-stateful, src\/\S+\.sh\n/;

/** The variables that no script reads only for an optional feature, and that no image sets. */
const REQUIRED = new Set(
  `CLUSTER_ID CONFIG_MAP CONTROLLERS COPIES DATA DATABASE ENDPOINT FOLDER HOST KEEP LABELS MEMBERS NAME NATS_URL NODE_NAME
  PEERS PGHOST POD_HOST POD_IP POD_NAME POINT_IN_TIME RECORD SCRATCH SECRET SERVICE SET STORE URL`.split(/\s+/),
);

export const scriptVariables = podRule({
  id,
  title: 'the containers of a StatefulDatabase have the environment variables of their scripts',
  checkPods: (pods, subject, manifests) => {
    if (!isDatabase(subject)) return [];
    return placedContainers(pods).flatMap(({ container, path }) => {
      const required = scriptsOf(container, pods, manifests).flatMap(requiredBy);
      const missing = [...new Set(required)].filter((name) => !mayHave(container, name, subject.namespace, manifests));
      if (missing.length === 0) return [];
      return foundInPods(id, pods, [...path, 'env'], {
        severity: 'error',
        message: `container ${container.name} of ${pods.title} lacks ${inProse(missing)}, which its script requires`,
        reason: 'the script ends with "parameter not set" or "unbound variable" each time that it runs',
        advice: 'a patch has probably replaced the list env: append each variable with a path that ends in /env/-',
      });
    });
  },
});

/** The library's scripts that the command has as text, or names as a file of a ConfigMap. */
function scriptsOf(container: Container, { spec, written }: PodGroup, manifests: Manifests): string[] {
  const { volumeMounts = [] } = container;
  const command = startCommand(container);
  const texts = [...command];
  const file = /^\. (\S+)$/.exec(command[2] ?? '')?.[1] ?? command[1] ?? '';
  for (const { name, mountPath, subPath } of volumeMounts) {
    if (!`${file}/`.startsWith(`${mountPath}/`)) continue;
    const source = spec.volumes?.find((volume) => volume.name === name)?.configMap?.name ?? '';
    const config = configNamed(manifests, written.namespace, 'ConfigMap', source);
    if (config) texts.push(valuesOf(config).get(subPath || file.slice(mountPath.length + 1)) ?? '');
  }
  return texts.filter((text) => SHELL_SCRIPT.test(text));
}

/** The variables that a script reads, and neither assigns nor reads with a default. */
function requiredBy(script: string): string[] {
  const code = script.replaceAll('$\\\n', '$');
  const namesIn = (pattern: RegExp): string[] => [...code.matchAll(pattern)].map(([, name]) => name);
  const optional = new Set([...namesIn(/\$\{([A-Z_]+):?[-+=]/g), ...namesIn(/\b([A-Z_]+)=/g)]);
  return namesIn(/\$\{?([A-Z_]+)\b/g).filter((name) => REQUIRED.has(name) && !optional.has(name));
}

function mayHave(
  { env = [], envFrom = [] }: Container,
  variable: string,
  namespace: string,
  manifests: Manifests,
): boolean {
  if (env.some(({ name }) => name === variable)) return true;
  return envFrom.some(({ prefix = '', configMapRef, secretRef }) => {
    if (!variable.startsWith(prefix)) return false;
    const name = (secretRef ?? configMapRef)?.name ?? '';
    const config = configNamed(manifests, namespace, secretRef ? 'Secret' : 'ConfigMap', name);
    return config === undefined || keysOf(config).includes(variable.slice(prefix.length));
  });
}
