/** The places to which the backups of each `StatefulDatabase` are uploaded. */
import { isPlaceholder } from '../../admission/placeholder';
import { typed } from '../../manifest/api/typed';
import type { Container } from '../../manifest/api/types';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { podSpec } from '../../manifest/workloads';
import { readDatabase } from '../../subject/database';
import { bucketOf, STORE_PREFIX, valueOf } from '../../subject/dumps';
import { valuesOf } from '../../subject/names/configs';

/** The settings that choose a store: https://rclone.org/overview/. Two logins may lead to the same one. */
const ADDRESS_KEYS = ['TYPE', 'ENDPOINT', 'ACCOUNT', 'HOST', 'URL', 'REMOTE'];

export interface Upload {
  /** The CronJob, or the StatefulSet that has continuous backups. */
  readonly writer: WrittenObject;
  /** The name of the database, with which the names of its files begin. */
  readonly name: string;
  readonly path: string;
  /** The Secret with the address, in a CronJob from before 2.0.0. */
  readonly secretName?: string;
  /** Undefined if it is in a Secret that the manifests do not have in plain text. */
  readonly address?: string;
}

type FindSecret = (namespace: string, name: string) => WrittenObject | undefined;

/** Undefined for the upload of PostgreSQL's archive, which follows the target of the backups. */
function readTarget(container: Container): { readonly name?: string; readonly path?: string } | undefined {
  // Releases up to 1.2.0 pass arguments, the last of which is a pattern of file names.
  const [direction, , path, pattern = ''] = container.command?.slice(4) ?? [];
  if (direction === 'upload') return { name: /^\/(.+?)-\[0-9\]/.exec(pattern)?.[1], path };
  if (valueOf(container, 'FOLDER') === undefined) return undefined;
  return { name: valueOf(container, 'NAME'), path: valueOf(container, 'STORE') };
}

/** A host without a dot is a Service of the namespace. */
function hostIn(namespace: string, address: string): string {
  const host = address.trim().replace(/^https?:\/\/|\/$/g, '');
  return /^[\w-]+(?:[:/]|$)/.test(host) ? `${namespace}/${host}` : host;
}

function readAddress(container: Container, namespace: string, secret?: WrittenObject): string | undefined {
  const parts: string[] = [];
  for (const key of ADDRESS_KEYS) {
    const value = valueOf(container, STORE_PREFIX + key) ?? (secret && valuesOf(secret).get(key)) ?? '';
    if (isPlaceholder(value) || (key === 'TYPE' && value === '')) return undefined;
    parts.push(['ENDPOINT', 'HOST', 'URL'].includes(key) ? hostIn(namespace, value) : value.trim());
  }
  return parts.join(' ');
}

/** Undefined if the CronJob uploads no backups, or if another tool fills in the place. */
export function readUpload(cronJob: WrittenObject, findSecret: FindSecret): Upload | undefined {
  if (typed(cronJob.raw, 'CronJob').spec?.suspend === true) return undefined;
  const container = podSpec(cronJob.raw).containers.find(({ name }) => name === 'upload');
  const secretName = container?.envFrom?.find(({ prefix }) => prefix === STORE_PREFIX)?.secretRef?.name;
  if (container === undefined || (secretName ?? bucketOf(container)) === undefined) return undefined;
  const { name, path } = readTarget(container) ?? {};
  if (name === undefined || path === undefined || isPlaceholder(name) || isPlaceholder(path)) return undefined;
  const secret = secretName === undefined ? undefined : findSecret(cronJob.namespace, secretName);
  const isKnown = secret !== undefined || secretName === undefined;
  const address = isKnown ? readAddress(container, cronJob.namespace, secret) : undefined;
  if (address === undefined && secretName === undefined) return undefined;
  return { writer: cronJob, name, path: path.split('/').filter(Boolean).join('/'), secretName, address };
}

/** The parts of `placeOf` in src/constructs/engines/postgresql/continuous/repository.ts. */
const PLACE =
  /^(?:(?<store>azure:\/\/[^/]+\/|(?:s3|gcs):\/\/)|(?<endpoint>\w+:\/\/[^/]+)\/)(?<path>.+)\/(?<name>[^/]+)\.pgbackrest$/;

/** Undefined if the StatefulSet writes no continuous backups, or if another tool fills in the place. */
export function readContinuousUpload(set: WrittenObject): Upload | undefined {
  const place = readDatabase(set.raw)?.continuousBackups?.place ?? '';
  const parts = PLACE.exec(place)?.groups;
  if (parts === undefined || isPlaceholder(place) || typed(set.raw, 'StatefulSet').spec?.replicas === 0)
    return undefined;
  const address = `continuous ${parts.store ?? hostIn(set.namespace, parts.endpoint)}`;
  return { writer: set, name: parts.name, path: parts.path.split('/').filter(Boolean).join('/'), address };
}

/** The uploads of one unit. */
export const uploadsIn = perObject(({ others, statefulSets }: WrittenManifests): Upload[] => {
  const secrets = others.filter(({ kind }) => kind === 'Secret');
  const findSecret: FindSecret = (namespace, name) =>
    secrets.find((secret) => secret.namespace === namespace && secret.name === name);
  return [
    ...others.filter(({ kind }) => kind === 'CronJob').flatMap((cronJob) => readUpload(cronJob, findSecret) ?? []),
    ...statefulSets.flatMap((set) => readContinuousUpload(set) ?? []),
  ];
});
