import { withoutStatelessDefaults } from './container-defaults';
import * as kplus from '../kplus';
import { Container } from '../render/workloads';

type ContainerOptions = Pick<
  kplus.ContainerProps,
  'name' | 'image' | 'command' | 'args' | 'envVariables' | 'resources'
>;

/** A container as the manifest has it, with only the fields that were written. */
export function renderContainer(props: ContainerOptions): Container {
  const containers = [new kplus.Container(withoutStatelessDefaults(props, true))._toKube()];
  const [{ name, image, command, args, env, resources }] = kplus.k8s.KubePod.manifest({ spec: { containers } }).spec
    .containers;
  return { name, image, command, args, env, resources };
}
