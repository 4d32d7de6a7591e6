/** The containers that copy dumps to and from a `Bucket`, with rclone. */
import { Construct } from 'constructs';
import { entryMount } from './mounts';
import { HELPERS } from '../../images/helpers';
import * as kplus from '../kplus';
import { Transfer } from '../model/contract/task-plan';
import { Bucket, BucketSpec, DEFAULT_REGION, portOf } from '../bucket/bucket';
import { identityLabels } from '../bucket/defaults';
import { Servers } from '../model/servers';
import { keepReferences } from '../toolkit/server/user-variables';
import { values } from '../pod-parts/container-parts';

export interface BucketAccess {
  readonly bucket: Bucket;
  readonly encryptionSecretName?: string;
}

/** @param text a script that includes toolkit/dumps/bucket-key.sh */
export function bucketTransfer({ scope }: Servers, role: string, access: BucketAccess, text: string): Transfer {
  const spec = access.bucket._spec;
  const { caConfigMapName, secretName, serviceAccountName } = spec;
  const variables: { [name: string]: string } = { STORE: [spec.name, spec.path].filter(Boolean).join('/') };
  for (const [option, value] of Object.entries(remoteOptions(spec))) {
    if (value !== undefined) variables[`RCLONE_CONFIG_STORE_${option}`] = value;
  }
  const sources = {
    key: { secretName },
    encryption: { secretName: access.encryptionSecretName },
    ca: { caConfigMapName },
  };
  const volumeMounts: kplus.VolumeMount[] = [];
  for (const [purpose, source] of Object.entries(sources)) {
    const mount = entryMount(scope, role, `bucket-${purpose}`, source);
    if (mount === undefined) continue;
    volumeMounts.push(mount);
    variables[`${purpose.toUpperCase()}_FOLDER`] = mount.path;
  }
  const escaped = Object.entries(variables).map(([name, value]) => [name, keepReferences(value)]);
  return {
    image: spec.rcloneImage ?? HELPERS.rclone.image,
    command: ['sh', '-c', text],
    envVariables: values(Object.fromEntries(escaped)),
    volumeMounts,
    serviceAccount: serviceAccountOf(scope, role, serviceAccountName),
    port: portOf(spec),
    hasIdentity: secretName === undefined,
    podLabels: identityLabels(spec),
  };
}

/**
 * A mistyped bucket is never created. S3 checks each upload by its MD5, so reading it back would only need a further
 * permission.
 *
 * @see https://rclone.org/s3/, https://rclone.org/googlecloudstorage/ and https://rclone.org/azureblob/
 */
function remoteOptions(spec: BucketSpec): { [option: string]: string | undefined } {
  const { endpoint } = spec;
  const ENV_AUTH = spec.secretName === undefined ? 'true' : undefined;
  switch (spec.store) {
    case 's3':
      return {
        TYPE: 's3',
        PROVIDER: endpoint === undefined ? 'AWS' : 'Other',
        REGION: spec.region ?? DEFAULT_REGION,
        ENDPOINT: endpoint,
        ENV_AUTH,
        NO_CHECK_BUCKET: 'true',
        NO_HEAD: 'true',
      };
    case 'gcs':
      return {
        TYPE: 'gcs',
        ENDPOINT: endpoint && `${endpoint}/storage/v1/`,
        ENV_AUTH,
        NO_CHECK_BUCKET: 'true',
        BUCKET_POLICY_ONLY: 'true',
      };
    case 'azure':
      return { TYPE: 'azureblob', ACCOUNT: spec.account, ENDPOINT: endpoint, ENV_AUTH, NO_CHECK_CONTAINER: 'true' };
  }
}

function serviceAccountOf(scope: Construct, role: string, name?: string): kplus.IServiceAccount | undefined {
  if (name === undefined) return undefined;
  return kplus.ServiceAccount.fromServiceAccountName(scope, `BucketAccount-${role}`, name);
}
