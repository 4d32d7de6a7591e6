import { Construct } from 'constructs';
import * as kplus from '../kplus';
import { overrideRendering } from '../render/overrides';

/**
 * A projected volume, which cdk8s-plus lacks.
 *
 * @param sources is called at synthesis
 */
export function projectedVolume(
  scope: Construct,
  id: string,
  name: string,
  sources: () => kplus.k8s.VolumeProjection[],
): kplus.Volume {
  const volume = kplus.Volume.fromEmptyDir(scope, id, name);
  overrideRendering(volume, () => ({ name, projected: { sources: sources() } }));
  return volume;
}
