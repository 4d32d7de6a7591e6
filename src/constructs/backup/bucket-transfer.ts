/** The containers that copy dumps to and from a `Bucket`, with rclone. */
import { Construct } from 'constructs';
import { Bucket, BucketSpec, DEFAULT_REGION } from './bucket';
import { entryMount } from './entries';
import { RCLONE_IMAGE, Transfer } from './object-store';
import { keepReferences } from '../engines/shared/user-variables';
import { values } from '../engines/shared/values';
import * as kplus from '../kplus';

export interface BucketAccess {
  readonly bucket: Bucket;
  readonly encryptionSecretName?: string;
}

/** The webhook of AKS gives an identity only to pods with this label. */
const AZURE_IDENTITY = { 'azure.workload.identity/use': 'true' };

/** @param text a script that begins with engines/bucket/connect.sh */
export function bucketTransfer(scope: Construct, role: string, access: BucketAccess, text: string): Transfer {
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
    image: spec.rcloneImage ?? RCLONE_IMAGE,
    command: ['sh', '-c', text],
    envVariables: values(Object.fromEntries(escaped)),
    volumeMounts,
    serviceAccount: serviceAccountOf(scope, role, serviceAccountName),
    port: portOf(spec),
    hasIdentity: secretName === undefined,
    podLabels: spec.store === 'azure' && secretName === undefined ? AZURE_IDENTITY : undefined,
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

/** Undefined for the default port of HTTPS. */
export function portOf({ endpoint = '' }: BucketSpec): number | undefined {
  const written = /:(\d+)$/.exec(endpoint)?.[1];
  if (written !== undefined) return Number(written);
  return /^http:/i.test(endpoint) ? 80 : undefined;
}
