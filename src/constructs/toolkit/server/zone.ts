import { ApiObject, JsonPatch } from 'cdk8s';
import { HELPERS } from '../../../images/helpers';
import { ensureServiceAccount } from '../../workload/service-account';
import * as kplus from '../../kplus';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { metadataFor } from '../../render/plain-object';
import { script } from '../../scripts/script';
import { refuse } from '../../validation/refuse';
import { SMALL, UNPRIVILEGED } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

const LABEL = kplus.Topology.ZONE.key;
const FOLDER = '/zone';
const FILE = `${FOLDER}/name`;
const TOKEN = '/token';

/** The values of read-zone.sh, for a start script that includes it. */
export const ZONE_VALUES = { zone_file: FILE, zone_label: LABEL };

/** Provides the container of a server with the input of read-zone.sh. */
export function addZone(workload: StatefulWorkload, server: kplus.Container, request: DatabaseRequest): void {
  const { image, _hasDefaultImage } = request.zones!;
  if (image === undefined) {
    server.env.addVariable('ZONE', kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_LABEL, { key: LABEL }));
    return;
  }
  allowReadingNodes(workload);
  const volume = kplus.Volume.fromEmptyDir(workload, 'Zone', 'zone');
  workload.addInitContainer({
    name: 'zone',
    image: _hasDefaultImage ? HELPERS.curl.image : image,
    command: ['sh', '-c', script('shared/node-zone.sh', { ...ZONE_VALUES, token_folder: TOKEN })],
    envVariables: { NODE_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.NODE_NAME) },
    volumeMounts: [{ path: FOLDER, volume }],
    resources: SMALL,
    securityContext: UNPRIVILEGED,
  });
  server.mount(FOLDER, volume, { readOnly: true });
  // cdk8s-plus has no projected volumes, and `automountServiceAccountToken` would give the token to the server, too.
  const authority = { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] };
  const sources = [{ serviceAccountToken: { path: 'token', expirationSeconds: 600 } }, { configMap: authority }];
  const mounts = `/spec/template/spec/initContainers/${workload.initContainers.length - 1}/volumeMounts/-`;
  ApiObject.of(workload).addJsonPatch(
    JsonPatch.add('/spec/template/spec/volumes/-', { name: 'token', projected: { sources } }),
    JsonPatch.add(mounts, { name: 'token', mountPath: TOKEN, readOnly: true }),
  );
}

/** Binds the right to get nodes to the user's ServiceAccount, or to a new one. */
function allowReadingNodes(workload: StatefulWorkload): void {
  const { name, namespace, labels } = metadataFor(workload, workload.name);
  if (namespace === undefined) {
    refuse(
      workload,
      'the zones are read from the nodes, and the chart has no namespace',
      'a ClusterRoleBinding has to name the namespace of its ServiceAccount',
      'Give the chart a namespace, or with Kubernetes 1.35 or later write zones: Zones.fromPodLabel()',
    );
  }
  const account = ensureServiceAccount(workload);
  const metadata = { name: `cdk8s-stateful:zones:${namespace}:${name}`, labels };
  const role = new kplus.k8s.KubeClusterRole(workload, 'ZoneRole', {
    metadata,
    rules: [{ apiGroups: [''], resources: ['nodes'], verbs: ['get'] }],
  });
  const binding = new kplus.k8s.KubeClusterRoleBinding(workload, 'ZoneRoleBinding', {
    metadata,
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: metadata.name },
    subjects: [{ kind: 'ServiceAccount', name: account, namespace }],
  });
  ApiObject.of(workload).addDependency(role, binding);
}
