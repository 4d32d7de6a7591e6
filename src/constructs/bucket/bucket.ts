import { madeBy } from '../validation/factory-call';
import { linear } from '../../manifest/linear';

/** The options that S3, Google Cloud Storage and Azure share. */
export interface BucketOptions {
  /** The name of the bucket, or of the container in Azure. It has to exist. */
  readonly name: string;

  /**
   * The directory in the bucket, such as `production`. Databases can share one.
   *
   * @default - the root of the bucket
   */
  readonly path?: string;

  /**
   * The name of an existing Secret with the key. The method of each store names its entries.
   *
   * @default - none: the pods use their workload identity. Continuous backups to Azure need a Secret
   */
  readonly secretName?: string;

  /**
   * The name of an existing ServiceAccount with a workload identity for the bucket. With continuous backups, the
   * servers run with it.
   *
   * @default - the `serviceAccount` of the database
   */
  readonly serviceAccountName?: string;

  /**
   * The URL of the store, such as `https://minio.storage:9000`.
   *
   * @default - the endpoint of the cloud
   */
  readonly endpoint?: string;

  /**
   * The name of an existing ConfigMap whose entry `ca.crt` has the private CA of the endpoint.
   *
   * @default - the public CAs
   */
  readonly caConfigMapName?: string;

  /**
   * The image that copies dumps, for a mirror. It needs rclone and a shell. Continuous backups do not use it.
   *
   * @default 'docker.io/rclone/rclone:1.76.1'
   */
  readonly rcloneImage?: string;

  /**
   * The image that backs up and restores volumes, for a mirror.
   *
   * @default 'docker.io/restic/restic:0.20.0'
   */
  readonly resticImage?: string;
}

/** Options of `Bucket.s3`. */
export interface S3BucketOptions extends BucketOptions {
  /**
   * The region, such as `eu-central-1`.
   *
   * @default - required without `endpoint`, otherwise `us-east-1`
   */
  readonly region?: string;
}

/** Options of `Bucket.azure`. */
export interface AzureBucketOptions extends BucketOptions {
  /** The name of the storage account. */
  readonly account: string;
}

/** Stores that are compatible with S3 accept requests that are signed for this region. */
export const DEFAULT_REGION = 'us-east-1';

/** @internal */
export type BucketSpec =
  | ({ readonly store: 's3' } & S3BucketOptions)
  | ({ readonly store: 'gcs' } & BucketOptions)
  | ({ readonly store: 'azure' } & AzureBucketOptions);

/**
 * A bucket in an object store, for `Backups` and `InitialData`.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/backups.md
 */
export class Bucket {
  /** Amazon S3, or a compatible store. Its Secret has `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`. */
  public static s3(options: S3BucketOptions): Bucket {
    return madeBy('s3', options, new Bucket({ store: 's3', ...options }));
  }

  /** Google Cloud Storage. Its Secret has `key.json`, the key of a service account. */
  public static gcs(options: BucketOptions): Bucket {
    return madeBy('gcs', options, new Bucket({ store: 'gcs', ...options }));
  }

  /** Azure Blob Storage. Its Secret has `AZURE_STORAGE_KEY` or `AZURE_STORAGE_SAS_TOKEN`. */
  public static azure(options: AzureBucketOptions): Bucket {
    return madeBy('azure', options, new Bucket({ store: 'azure', ...options }));
  }

  /**
   * `path` and `endpoint` neither begin nor end with a slash, and are not empty.
   *
   * @internal
   */
  public readonly _spec: BucketSpec;

  private constructor(spec: BucketSpec) {
    this._spec = { ...spec, path: withoutOuterSlashes(spec.path), endpoint: withoutOuterSlashes(spec.endpoint) };
  }

  /**
   * The same bucket with another key, if one is named.
   *
   * @internal
   */
  public _withKey(secretName = this._spec.secretName): Bucket {
    return new Bucket({ ...this._spec, secretName });
  }
}

const withoutOuterSlashes = (text?: string): string | undefined => text?.replace(linear(/^\/+|\/+$/g), '') || undefined;

/**
 * Undefined for the default port of HTTPS.
 *
 * @internal
 */
export function portOf({ endpoint = '' }: BucketSpec): number | undefined {
  const written = /:(\d+)$/.exec(endpoint)?.[1];
  if (written !== undefined) return Number(written);
  return /^http:/i.test(endpoint) ? 80 : undefined;
}
