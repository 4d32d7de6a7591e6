/** Image references, such as `docker.io/library/postgres:17.2@sha256:...`. */

/** https://github.com/distribution/reference/blob/main/regexp.go */
const HOST = /^(?:[a-z\d](?:[a-z\d-]*[a-z\d])?(?:\.[a-z\d](?:[a-z\d-]*[a-z\d])?)*|\[[a-f\d:]+\])(?::\d+)?$/i;
const PART = /^[a-z\d]+(?:(?:\.|__?|-+)[a-z\d]+)*$/;
const TAG = /^\w[\w.-]{0,127}$/;
const DIGEST = /^[a-z][a-z\d]*(?:[-_+.][a-z][a-z\d]*)*:[a-f\d]{32,}$/i;

const HUB = ['', 'docker.io', 'index.docker.io', 'registry-1.docker.io'];

/** Longer than any host, path, tag and digest together. */
const MAX_LENGTH = 1024;

interface Reference {
  /** Empty for Docker Hub. */
  readonly host: string;
  readonly path: string;
  /** A valid reference has at most one. */
  readonly tags: readonly string[];
  readonly digest?: string;
}

/** Splits a reference as container runtimes do (normalize.go:splitDockerDomain). */
function parse(image: string): Reference {
  const [name, digest] = image.split(/@(.*)/s, 2);
  const first = name.slice(0, Math.max(0, name.indexOf('/')));
  const host = /[.:]/.test(first) || first === 'localhost' || first !== first.toLowerCase() ? first : '';
  const [path, ...tags] = name.slice(host === '' ? 0 : host.length + 1).split(':');
  return { host, path, tags, ...(digest === undefined ? {} : { digest }) };
}

/** Whether a node can pull the image. The pods of an invalid reference end with `InvalidImageName`. */
export function isValidReference(image: string): boolean {
  if (image.length > MAX_LENGTH) return false;
  const { host, path, tags, digest } = parse(image);
  return (
    (host === '' || HOST.test(host)) &&
    path.split('/').every((part) => PART.test(part)) &&
    path.length <= 255 &&
    tags.length <= 1 &&
    tags.every((tag) => TAG.test(tag)) &&
    (digest === undefined || DIGEST.test(digest))
  );
}

/** Repairs common mistakes: `https://` in front, invalid characters, capital letters and a second tag. */
export function correctedReference(image: string): string | undefined {
  const {
    host,
    path,
    tags: [tag],
    digest,
  } = parse(image.replace(/^\w+:\/\//, '').replace(/[^\w./:@[\]-]/g, ''));
  const corrected =
    `${host === '' ? '' : `${host}/`}${path.toLowerCase()}${tag ? `:${tag}` : ''}` +
    `${digest === undefined ? '' : `@${digest}`}`;
  return isValidReference(corrected) ? corrected : undefined;
}

/** `zookeeper` for `localhost:5000/bitnami/zookeeper:3.9@sha256:...`. */
export const lastPartOf = (image: string): string => image.split('@')[0].split('/').at(-1)!.split(':')[0];

/**
 * Whether an image has one of these names, possibly with a prefix, such as `our-etcd` or `docker-elasticsearch`. A
 * suffix means another program: `etcd-operator`.
 */
export const isImageOf = (image: string, names: readonly string[]): boolean => {
  const name = lastPartOf(image).toLowerCase();
  return names.some((each) => name === each || (/[-_.]$/.test(name.slice(0, -each.length)) && name.endsWith(each)));
};

/**
 * The path in the registry: `elasticsearch/elasticsearch` for `docker.elastic.co/elasticsearch/elasticsearch:8.15.0`,
 * and `library/postgres` for each way to write the official image, such as `postgres:17` or `docker.io/postgres`.
 */
export function repositoryOf(image: string): string {
  const { host, path } = parse(image);
  return HUB.includes(host) && !path.includes('/') ? `library/${path}` : path.replace(/^docker\/(?=library\/)/, '');
}

/** `docker.io` for each way to write Docker Hub. */
export function registryOf(image: string): string {
  const { host } = parse(image);
  return HUB.includes(host) ? 'docker.io' : host;
}

export const tagOf = (image: string): string => /:([^/:]*)$/.exec(image.split('@')[0])?.[1] ?? '';

/** `[17, 10]` for `postgres:17.10-alpine`. Undefined if the tag does not begin with a version. */
export function versionOf(image: string): readonly number[] | undefined {
  // Extensions have versions of their own: `pgvector/pgvector:0.8.0-pg17`.
  const written = /(?:^|-)pg(\d+(?:\.\d+)*)/.exec(tagOf(image)) ?? /^v?(\d+(?:\.\d+)*)/.exec(tagOf(image));
  return written?.[1].split('.').map(Number);
}

/** The same with Infinity, the newest, for a tag without a version, such as `latest`. Undefined for a digest alone. */
export const releaseOf = (image: string): readonly number[] | undefined =>
  versionOf(image) ?? (tagOf(image) === '' && image.includes('@') ? undefined : [Infinity]);
