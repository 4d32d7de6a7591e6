import type { Cluster } from '../../environment';
import type { Kubernetes } from '../../environment/kubernetes';
import type { Manifests } from '../../manifest/objects';
import type { Explorations } from '../../prove/verdict/explorations';
import type { AppliedManifests } from '../apply';
import type { Applied } from '../apply/applied';
import type { LiveCluster } from '../live';
import type { Storage } from '../storage';
import type { OtherUnits } from '../units/other-units';
import type { Pruned } from '../storage/pruning';
import type { Sync } from '../tools';

/** The unit and the cluster around an object, before and after the change. */
export interface Surroundings {
  readonly kubernetes: Kubernetes;
  readonly cluster: Cluster;
  readonly before: Manifests;
  readonly after: Manifests;
  readonly results: readonly Applied[];
  readonly pruned: Pruned;
  readonly sync: Sync;
  readonly otherUnits: OtherUnits;
  readonly live: LiveCluster;
  readonly storage: Storage;
  readonly tryManifest: AppliedManifests['tryManifest'];
  readonly explorations: Explorations;
}
