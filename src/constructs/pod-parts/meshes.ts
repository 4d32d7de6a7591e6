import { Pod } from '../render/workloads';

/**
 * Istio has native sidecars by default since 1.27. Linkerd has renamed its annotation, and then made them its default:
 * https://github.com/linkerd/linkerd2/pull/14587 and https://github.com/linkerd/linkerd2/pull/15267
 */
const NATIVE_SIDECARS = {
  'sidecar.istio.io/nativeSidecar': 'true',
  'config.alpha.linkerd.io/proxy-enable-native-sidecar': 'true',
  'config.beta.linkerd.io/proxy-enable-native-sidecar': 'true',
};

/** The labels and annotations that put a single pod into a mesh, or keep it out. */
const MEMBERSHIP = ['sidecar.istio.io/inject', 'istio.io/rev', 'istio.io/dataplane-mode', 'linkerd.io/inject'];

/** With a proxy in an ordinary container, init containers cannot reach the servers, and Jobs never end. */
export function askForNativeSidecars(pod: Pod, kubernetes?: { _isBefore(minor: number): boolean }): void {
  if (kubernetes?._isBefore(29)) return;
  pod.metadata = { ...pod.metadata, annotations: { ...NATIVE_SIDECARS, ...pod.metadata?.annotations } };
}

/** With strict mutual TLS, servers in a mesh refuse the pods outside of it. */
export function joinMesh(pod: Pod, servers: Pod): void {
  for (const field of ['labels', 'annotations'] as const) {
    const entries = Object.entries(servers.metadata?.[field] ?? {}).filter(([key]) => MEMBERSHIP.includes(key));
    if (entries.length === 0) continue;
    pod.metadata = { ...pod.metadata, [field]: { ...Object.fromEntries(entries), ...pod.metadata?.[field] } };
  }
}
