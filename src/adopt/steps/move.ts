/** The pods that work on a claim while no server runs. */
import type { JsonObject } from '../../manifest/json';
import type { Move } from '../engines/adopter';
import type { ChartWorkload } from '../release/chart-workload';
import { without } from '../release/plain';
import type { Storage } from '../release/volumes';

/** Within the baseline Pod Security Standard. */
export const ROOT = {
  runAsUser: 0,
  runAsGroup: 0,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'], add: ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'SETGID', 'SETUID'] },
};

/** A pod that runs once, on the nodes that the server may use. */
export function helperPod(
  server: ChartWorkload,
  name: string,
  fields: JsonObject,
  labels: JsonObject = {},
): JsonObject {
  const { nodeSelector, tolerations, imagePullSecrets, serviceAccountName, priorityClassName } = server.pod;
  const { nodeAffinity } = server.pod.affinity ?? {};
  const { seLinuxOptions } = {
    ...server.pod.securityContext,
    ...server.container.securityContext,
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
      ...fields,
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
    const resources = without(server.container.resources ?? {}, ['claims']);
    return helperPod(server, `${server.name}-move-${ordinal}`, { containers: [{ ...container, resources }], volumes });
  });
