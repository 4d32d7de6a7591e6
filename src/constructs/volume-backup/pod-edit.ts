/** Adds the containers that back up and restore to the pods of a workload. Only there can they mount any PVC. */
import { ApiObject } from 'cdk8s';
import { Source } from './check-options';
import { fieldVariable, MARKER, Restic, resticContainer, WORK_FOLDER } from './restic';
import { Server } from './server';
import { addSnapshotContainers, CONTROL_MOUNT, SNAPSHOT_MOUNT } from './snapshot-containers';
import { GROWTH_CONTAINER } from '../../manifest/growth';
import * as names from '../../manifest/volume-backups';
import { Backups, MemberData } from '../bucket/backups';
import { Bucket } from '../bucket/bucket';
import { identityLabels } from '../bucket/defaults';
import { Container, containersOf, Pod } from '../render/workloads';
import { script } from '../scripts/script';
import { refuse } from '../validation/refuse';

const FOLDERS = { files_folder: names.FILES_FOLDER, work_folder: WORK_FOLDER, marker: MARKER };

type Own = Pick<Restic, 'name' | 'command' | 'repository' | 'variables' | 'references' | 'mounts' | 'resources'>;

function createContainer(object: ApiObject, json: any, server: Server, own: Own): Container {
  const { pod, roots, securityContext } = server;
  const isSet = json.kind === 'StatefulSet';
  const { container, volumes } = resticContainer({
    ...own,
    variables: {
      ROOTS: roots.map(({ mountPath }) => mountPath).join('\n'),
      FIRST_ORDINAL: isSet ? String(json.spec.ordinals?.start ?? 0) : undefined,
      ...own.variables,
    },
    references: [...(isSet ? [fieldVariable('POD_NAME', 'metadata.name')] : []), ...(own.references ?? [])],
    mounts: [
      ...roots.map(({ name, mountPath, subPath }) => ({ name, mountPath: names.FILES_FOLDER + mountPath, subPath })),
      ...(own.mounts ?? []),
    ],
    securityContext,
    server: server.container,
  });
  pod.spec.volumes = [...(pod.spec.volumes ?? []), ...volumes];
  giveIdentity(object, pod, own.repository.bucket);
  return container;
}

export function addBackupContainers(object: ApiObject, json: any, server: Server, backups: Backups): void {
  const { _bucket: bucket, _options: options } = backups;
  const { dataPath, immutablePaths, pod } = server;
  const snapshot = dataPath === undefined ? undefined : names.SNAPSHOT_FOLDER + dataPath;
  if (snapshot !== undefined) addSnapshotContainers(object, json, server, options);
  const answer = script('volumes/back-up.sh', { ...FOLDERS, control_folder: CONTROL_MOUNT.mountPath });
  const container = createContainer(object, json, server, {
    name: names.BACKUP_CONTAINER,
    command: ['sh', '-c', script(names.VOLUME_SCRIPTS.listen, { port: names.BACKUP_PORT }), 'listen', answer],
    repository: { bucket, name: object.name, encryptionSecretName: options.encryptionSecretName },
    variables: { NAME: object.name, PATHS: immutablePaths.join('\n'), SNAPSHOT: snapshot },
    mounts: snapshot === undefined ? [] : [{ ...SNAPSHOT_MOUNT, mountPath: snapshot }, CONTROL_MOUNT],
    resources: options.resources,
  });
  pod.spec.containers.push(container);
}

interface Restore {
  readonly source: Source;
  readonly members?: MemberData;
  /** The ConfigMap with the `replicas` of a StatefulSet. In the pod template, a new number would restart each pod. */
  readonly settings?: string;
}

/** It comes before the init containers of the user, which may expect the data. Only the volumes grow earlier. */
export function addRestoreContainer(object: ApiObject, json: any, server: Server, restore: Restore): void {
  const { bucket, name = object.name, encryptionSecretName, namespace, time, resources } = restore.source;
  const { settings, members } = restore;
  const configMapKeyRef = { name: settings, key: 'replicas', optional: true };
  const container = createContainer(object, json, server, {
    name: names.RESTORE_CONTAINER,
    command: ['sh', '-c', script(names.VOLUME_SCRIPTS.restore, { ...FOLDERS, snapshot_folder: names.SNAPSHOT_FOLDER })],
    repository: { bucket, name, encryptionSecretName },
    variables: {
      FROM_NAMESPACE: namespace,
      UNTIL: time,
      MEMBER_DATA: members && (members === MemberData.SAME ? 'same' : 'own'),
    },
    references: [settings ? { name: 'REPLICAS', valueFrom: { configMapKeyRef } } : { name: 'REPLICAS', value: '1' }],
    resources,
  });
  const { spec } = server.pod;
  const earlier = spec.initContainers ?? [];
  spec.initContainers = earlier.toSpliced(earlier[0]?.name === GROWTH_CONTAINER ? 1 : 0, 0, container);
}

function giveIdentity(object: ApiObject, pod: Pod, { _spec: spec }: Bucket): void {
  const labels = identityLabels(spec);
  if (labels) pod.metadata = { ...pod.metadata, labels: { ...pod.metadata?.labels, ...labels } };
  if (spec.serviceAccountName === undefined) return;
  pod.spec.serviceAccountName ??= spec.serviceAccountName;
  if (pod.spec.serviceAccountName === spec.serviceAccountName) return;
  refuse(
    object,
    `the bucket has the serviceAccountName ${spec.serviceAccountName}, and the pods run with ${pod.spec.serviceAccountName}`,
    'restic runs in these pods',
    'Give the ServiceAccount of the pods the identity, and leave serviceAccountName out',
  );
}

/** @throws if the pods have something that the new containers need for themselves */
export function requireRoom(object: ApiObject, pod: Pod): void {
  const namesake = containersOf(pod).find(({ name }) => names.VOLUME_CONTAINERS.includes(name));
  if (namesake) {
    const instead = 'Give a workload one backups and one initialData, and give a container of your own another name';
    refuse(object, `the pods have a container '${namesake.name}' already`, 'a second one cannot be added', instead);
  }
  const ports = containersOf(pod).flatMap(
    (container) => (container as { ports?: { containerPort: number }[] }).ports ?? [],
  );
  if (ports.some(({ containerPort }) => containerPort === names.BACKUP_PORT))
    refuse(
      object,
      `a container has the port ${names.BACKUP_PORT}`,
      'backups are requested there',
      'Give it another port',
    );
}
