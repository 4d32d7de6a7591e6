import { Construct } from 'constructs';
import { dnsSubdomain } from '../../admission/names';
import { Bucket, BucketSpec, DEFAULT_REGION } from './bucket';
import { fillPlaceholders, hasPlaceholder } from '../validation/placeholders';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';

const WORD = /^[A-Za-z0-9][\w.-]*$/;
const ENDPOINT = /^https?:\/\/([\w.-]+|\[[0-9a-f:]+\])(:\d+)?$/i;

/** @param property the property of the database, such as `backups` */
export function checkBucket(where: Construct, property: string, bucket: Bucket): void {
  const spec: BucketSpec =
    bucket?._spec ??
    refuse(where, `${property} has no Bucket`, 'the store is not known', 'Write Bucket.s3, Bucket.gcs or Bucket.azure');
  const field = (name: string): string => `the ${name} of the bucket in ${property}`;
  if (!isWord(spec.name)) {
    refuse(
      where,
      `${field('name')} is '${spec.name ?? ''}'`,
      'no bucket can have that name',
      "Write only the name, such as 'backups', and a directory in path",
    );
  }
  if (spec.path !== undefined) checkPath(where, field('path'), spec.path);
  if (spec.endpoint !== undefined) checkEndpoint(where, field('endpoint'), spec.endpoint);
  for (const name of ['secretName', 'serviceAccountName', 'caConfigMapName'] as const) {
    requireName(where, field(name), spec[name], dnsSubdomain);
  }
  if (spec.store === 's3' && !isWord(spec.region ?? (spec.endpoint && DEFAULT_REGION))) {
    refuse(
      where,
      `${field('region')} is ${spec.region === undefined ? 'not set' : `'${spec.region}'`}`,
      'requests to S3 are signed for a region',
      "Write one such as 'eu-central-1', or the endpoint of a compatible store",
    );
  }
  if (spec.store === 'azure' && !isWord(spec.account)) {
    refuse(
      where,
      `${field('account')} is '${spec.account ?? ''}'`,
      'no storage account can have that name',
      "Write only the name, such as 'shopbackups'",
    );
  }
}

/** @throws unless the text is a relative path without detours */
export function checkPath(where: Construct, field: string, path: string): void {
  const segments = String(path).split('/');
  if (segments.every((segment) => !/^\.{0,2}$|\p{Cc}/u.test(segment))) return;
  refuse(
    where,
    `${field} is '${path}'`,
    'its parts must not be empty, . or .., or contain control characters',
    "Write a relative path, such as 'shop/production'",
  );
}

function checkEndpoint(where: Construct, field: string, endpoint: string): void {
  if (hasPlaceholder(endpoint) || ENDPOINT.test(endpoint)) return;
  // The text is left out, because it may contain a key.
  refuse(
    where,
    `${field} is no URL of a host`,
    'it needs a scheme, and takes neither a login nor a path',
    "Write one such as 'https://minio.storage:9000'",
  );
}

const isWord = (text: string | undefined): boolean => text !== undefined && WORD.test(fillPlaceholders(text));
