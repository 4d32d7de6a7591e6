import { ApiObject } from 'cdk8s';
import * as kplus from '../kplus';
import { editRendered } from '../render/phases';
import { containersOf, containersOfConstruct, requirePod } from '../render/workloads';

/**
 * Gives the containers that run rclone their variables back, if a JSON patch has overwritten the list. They had none
 * up to 1.2.0, so a patch for those releases has to create the list to add a variable.
 */
export function keepTransferVariables(task: kplus.AbstractPod): void {
  const object = ApiObject.of(task);
  editRendered(object, 'repair', (json) => {
    const rendered = containersOf(requirePod(object, json));
    for (const container of containersOfConstruct(task)) {
      const own = container.env._toKube().variables ?? [];
      const patched = rendered.find(({ name }) => name === container.name);
      if (!patched?.env || !namesStore(own) || namesStore(patched.env)) continue;
      const taken = new Set(patched.env.map(({ name }) => name));
      patched.env.push(...own.filter(({ name }) => !taken.has(name)));
    }
  });
}

function namesStore(variables: readonly kplus.k8s.EnvVar[]): boolean {
  return variables.some(({ name }) => name === 'STORE');
}
