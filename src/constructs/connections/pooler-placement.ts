/** Keeps the pods of a pooler as far apart as the servers, so that a lost node or zone leaves one of them. */
import { ApiObject } from 'cdk8s';
import * as kplus from '../kplus';
import { requirePod } from '../render/workloads';

interface Deployment {
  readonly spec: { readonly replicas: number; readonly selector: kplus.k8s.LabelSelector; strategy?: object };
}

/** @param json the rendered pooler, which is edited */
export function keepApartLike(servers: ApiObject, pooler: ApiObject, json: Deployment): void {
  const { affinity, topologySpreadConstraints = [] } = requirePod(servers).spec;
  const { spec } = requirePod(pooler, json);
  const labelSelector = json.spec.selector;
  const [node, zone] = [kplus.Topology.HOSTNAME.key, kplus.Topology.ZONE.key];
  const terms = (affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
    .filter(({ topologyKey }) => topologyKey === node || topologyKey === zone)
    .map(({ topologyKey }) => ({ topologyKey, labelSelector }));
  if (terms.length > 0 && spec.affinity?.podAntiAffinity === undefined) {
    spec.affinity = { ...spec.affinity, podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } };
    // The servers show that the cluster has a node for each pod, but not for one pod more.
    json.spec.strategy ??= { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } };
  }
  const isSpread = topologySpreadConstraints.some(
    ({ topologyKey, whenUnsatisfiable }) => topologyKey === zone && whenUnsatisfiable === 'DoNotSchedule',
  );
  const own = spec.topologySpreadConstraints ?? [];
  if (!isSpread || own.some(({ topologyKey }) => topologyKey === zone)) return;
  // Without the key of the revision, old pods would count during a rollout, and the new pods could share a zone.
  const matchLabelKeys = ['pod-template-hash'];
  spec.topologySpreadConstraints = [
    ...own,
    { topologyKey: zone, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', labelSelector, matchLabelKeys },
  ];
}
