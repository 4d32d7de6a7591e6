/** The containers that run restic, and the volumes with their key. */
import { HELPERS } from '../../images/helpers';
import { Bucket, BucketSpec, DEFAULT_REGION } from '../bucket/bucket';
import * as kplus from '../kplus';
import { literal } from '../pod-parts/container-parts';
import { Container, Variable } from '../render/workloads';

export const WORK_FOLDER = '/work';

/** The beginning of the names of our files in a volume. */
export const MARKER = '.cdk8s-stateful';

export interface Repository {
  readonly bucket: Bucket;
  /** The workload that writes it. */
  readonly name: string;
  readonly encryptionSecretName?: string;
}

export interface Restic {
  readonly name: string;
  readonly command: string[];
  readonly repository: Repository;
  readonly variables: { readonly [name: string]: string | undefined };
  /** Variables that the kubelet looks up. */
  readonly references?: readonly Variable[];
  readonly mounts?: readonly kplus.k8s.VolumeMount[];
  readonly resources?: kplus.ContainerResources;
  readonly securityContext: object;
  /** The server, whose kinds of limits this container gets too. */
  readonly server: Container;
}

export const fieldVariable = (name: string, fieldPath: string): Variable => ({
  name,
  valueFrom: { fieldRef: { fieldPath } },
});

/** The suffix of the account's host, which is all that restic takes. Undefined for any other endpoint. */
export const azureSuffix = (account: string, endpoint: string): string | undefined =>
  endpoint.startsWith(`https://${account}.blob.`) ? endpoint.slice(`https://${account}.blob.`.length) : undefined;

/** A repository has one passphrase or none, so encrypted backups have their own. */
function addressOf({ bucket: { _spec: spec }, name, encryptionSecretName }: Repository): Restic['variables'] {
  const folder = `${name}${encryptionSecretName === undefined ? '' : '.encrypted'}.restic`;
  const path = spec.path === undefined ? folder : `${spec.path}/${folder}`;
  switch (spec.store) {
    case 's3': {
      const region = spec.region ?? DEFAULT_REGION;
      const endpoint = spec.endpoint ?? `https://s3.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}`;
      return { RESTIC_REPOSITORY: `s3:${endpoint}/${spec.name}/${path}`, AWS_DEFAULT_REGION: region };
    }
    case 'gcs':
      return { RESTIC_REPOSITORY: `gs:${spec.name}:/${path}` };
    case 'azure':
      return {
        RESTIC_REPOSITORY: `azure:${spec.name}:/${path}`,
        AZURE_ACCOUNT_NAME: spec.account,
        AZURE_ENDPOINT_SUFFIX: spec.endpoint && azureSuffix(spec.account, spec.endpoint),
      };
  }
}

/** They are optional, because a server has to start without them. */
function entriesOf({ secretName, caConfigMapName }: BucketSpec, encryption?: string): [string, object][] {
  const secret = (name?: string): object | undefined =>
    name === undefined ? undefined : { secret: { secretName: name, optional: true } };
  const ca = caConfigMapName === undefined ? undefined : { configMap: { name: caConfigMapName, optional: true } };
  return Object.entries({ key: secret(secretName), encryption: secret(encryption), ca }).filter(
    (entry): entry is [string, object] => entry[1] !== undefined,
  );
}

function resourcesOf({ resources, server }: Restic): Container['resources'] {
  if (resources !== undefined) {
    const { cpu, memory, ephemeralStorage } = resources;
    const amounts = (kind: 'request' | 'limit'): { [resource: string]: string } =>
      JSON.parse(
        JSON.stringify({
          'cpu': cpu?.[kind]?.amount,
          'memory': memory?.[kind]?.asString(),
          'ephemeral-storage': ephemeralStorage?.[kind]?.asString(),
        }),
      );
    return { requests: amounts('request'), limits: amounts('limit') };
  }
  // A ResourceQuota refuses a pod in which one container lacks a limit. The cache counts for the pod's limit of storage.
  const limits = server.resources?.limits ?? {};
  const hasDiskLimit = limits['ephemeral-storage'] !== undefined;
  return {
    requests: { cpu: '10m', memory: '32Mi', ...(hasDiskLimit && { 'ephemeral-storage': '256Mi' }) },
    limits: { memory: '1Gi', ...(limits.cpu && { cpu: '1' }), ...(hasDiskLimit && { 'ephemeral-storage': '10Gi' }) },
  };
}

export function resticContainer(restic: Restic): { container: Container; volumes: kplus.k8s.Volume[] } {
  const { name, command, repository, securityContext } = restic;
  const spec = repository.bucket._spec;
  const entries = entriesOf(spec, repository.encryptionSecretName);
  const folderOf = (purpose: string): string => `/etc/bucket-${purpose}`;
  const variables = {
    ...addressOf(repository),
    ...Object.fromEntries(entries.map(([purpose]) => [`${purpose.toUpperCase()}_FOLDER`, folderOf(purpose)])),
    ...restic.variables,
  };
  const container: Container = {
    name,
    image: spec.resticImage ?? HELPERS.restic.image,
    command,
    env: [
      ...Object.entries(variables).flatMap(([each, value]) => (value ? { name: each, value: literal(value) } : [])),
      fieldVariable('NAMESPACE', 'metadata.namespace'),
      { name: 'MEMORY_LIMIT', valueFrom: { resourceFieldRef: { resource: 'limits.memory' } } },
      ...(restic.references ?? []),
    ],
    volumeMounts: [
      ...(restic.mounts ?? []),
      { name: `${name}-work`, mountPath: WORK_FOLDER },
      ...entries.map(([purpose]) => ({ name: `${name}-${purpose}`, mountPath: folderOf(purpose), readOnly: true })),
    ],
    resources: resourcesOf(restic),
    securityContext,
    terminationMessagePolicy: 'FallbackToLogsOnError',
  };
  const volumes = entries.map(([purpose, source]) => ({ name: `${name}-${purpose}`, ...source }));
  return { container, volumes: [{ name: `${name}-work`, emptyDir: {} }, ...volumes] };
}
