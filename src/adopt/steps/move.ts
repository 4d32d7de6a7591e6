/** The pods that work on a claim while no server runs, and the script that runs the pods of the steps. */
import { kubectlIn } from '../../advice/kubectl';
import type { JsonObject } from '../../manifest/objects';
import { object } from '../../manifest/values';
import type { Move } from '../engines/adopter';
import type { ChartWorkload } from '../release/chart-workload';
import { without } from '../release/plain';
import type { Storage } from '../release/volumes';

/** `kubectl wait` has one condition, and would wait until its timeout for a pod that has failed. */
export const runScript = (place: { readonly namespace: string }): string => `#!/bin/sh
# Runs the pods of a manifest to their end, and prints their logs. Fails unless all of them succeed.
# With --pull as the second argument, it is enough that their images are pulled.
set -eu
file=$1 mode=\${2:-}
k() { ${kubectlIn(place, '"$@"')}; }
give_up() { echo "$*" >&2; k delete -f "$file" --wait=false; exit 1; }
show() { k get "$pod" -o "jsonpath=$1"; }
unscheduled='{.status.conditions[?(@.type=="PodScheduled")].reason}'
waiting='.status.containerStatuses[*].state.waiting'
k delete -f "$file" --ignore-not-found
k create -f "$file"
pods=$(k get -f "$file" -o name | grep ^pod/)
for pod in $pods; do
  last='' pulls=0 waits=0
  while true; do
    state=$(show "{.status.phase} $unscheduled{$waiting.reason}")
    if [ "$state" != "$last" ]; then echo "$pod: $state"; fi
    last=$state
    case $mode$state in
      --pullSucceeded* | --pullFailed*)
        ended=$(show '{.status.containerStatuses[?(@.imageID!="")].state.terminated.exitCode}' | wc -w)
        [ "$ended" -eq "$(show '{.spec.containers[*].name}' | wc -w)" ] ||
          give_up "$pod did not start: $(show '{.status.message}')"
        break ;;
      Succeeded*) k logs "$pod"; break ;;
      Failed*) k logs "$pod" || true; give_up "$pod has failed." ;;
      *Image*) pulls=$((pulls + 1)) ;;
      *Unschedulable*) waits=$((waits + 1)) ;;
    esac
    [ "$pulls" -le 30 ] || give_up "An image cannot be pulled: $(show "{$waiting.message}")"
    [ "$waits" -le 300 ] || give_up "No node takes $pod: $(show '{.status.conditions[*].message}')"
    sleep 1
  done
done
k delete -f "$file"
`;

/** Within the baseline Pod Security Standard. */
export const ROOT = {
  runAsUser: 0,
  runAsGroup: 0,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'], add: ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'SETGID', 'SETUID'] },
};

/** A pod that runs once, on the nodes that the server may use. */
export function helperPod(server: ChartWorkload, name: string, spec: JsonObject, labels: JsonObject = {}): JsonObject {
  const { nodeSelector, tolerations, imagePullSecrets, serviceAccountName, priorityClassName } = server.pod;
  const { nodeAffinity } = object(server.pod, 'affinity');
  const { seLinuxOptions } = {
    ...object(server.pod, 'securityContext'),
    ...object(server.container, 'securityContext'),
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: server.namespace,
      // A sidecar of a mesh would keep the pod from ending.
      labels: { ...labels, 'sidecar.istio.io/inject': 'false' },
      annotations: { 'linkerd.io/inject': 'disabled' },
    },
    spec: {
      restartPolicy: 'Never',
      automountServiceAccountToken: false,
      terminationGracePeriodSeconds: 1,
      serviceAccountName,
      priorityClassName,
      imagePullSecrets,
      nodeSelector,
      tolerations,
      affinity: nodeAffinity && { nodeAffinity },
      securityContext: seLinuxOptions && { seLinuxOptions },
      ...spec,
    },
  };
}

/** The container and the volume of a script that works as root on a claim. See `Move`. */
export const onVolume = (
  { claims, subPath, within }: Storage,
  ordinal: number,
  script: string,
  image: string,
): { containers: JsonObject[]; volumes: JsonObject[] } => ({
  containers: [
    {
      name: 'adopt',
      image,
      // Kubernetes would replace `$$` and `$(NAME)`.
      command: ['sh', '-euc', script.replace(/\$(?=\$|\([A-Z_]+\))/g, '$$$$')],
      env: [
        { name: 'ORDINAL', value: String(ordinal) },
        { name: 'DATA', value: `/volume/${within}`.replace(/\/$/, '') },
      ],
      securityContext: ROOT,
      volumeMounts: [{ name: 'volume', mountPath: '/volume', subPath }],
    },
  ],
  volumes: [{ name: 'volume', persistentVolumeClaim: { claimName: claims[ordinal] } }],
});

/** Both directions use the same names, so that one ends an interrupted pod of the other. */
export const movePods = (server: ChartWorkload, storage: Storage, move: Move, image: string): JsonObject[] =>
  storage.claims.map((_claim, ordinal) => {
    const {
      containers: [container],
      volumes,
    } = onVolume(storage, ordinal, move.script, image);
    const resources = without(object(server.container, 'resources'), ['claims']);
    return helperPod(server, `${server.name}-move-${ordinal}`, { containers: [{ ...container, resources }], volumes });
  });
