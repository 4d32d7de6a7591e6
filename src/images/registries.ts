/** Images that their registry does not serve any more. */
import type { Fact } from './fact';
import { registryOf, repositoryOf, tagOf } from './reference';

export interface Withdrawal extends Fact {
  /** Matches `registry/repository:tag`, such as `docker.io/library/vault:1.15`. */
  readonly matches: RegExp;
  readonly why: string;
  /** The replacement of the match. */
  readonly movedTo: string;
  /** The step after that, if the new place is no place to stay. */
  readonly then?: string;
}

const WITHDRAWALS: readonly Withdrawal[] = [
  {
    matches: /^docker\.io\/bitnami\/(?!sealed-secrets|minideb|charts-syncer)(?=(?:minio|kafka):|[^:]+:(?!latest$).)/,
    why: 'Bitnami removed its versioned tags and most of its images from docker.io/bitnami',
    movedTo: 'docker.io/bitnamilegacy/',
    then:
      'it gets no updates there, so move to a maintained image later: for a database,' +
      ' use `npx cdk8s-stateful adopt`',
    source: 'bitnami/containers#89991',
  },
  {
    matches: /^docker\.io\/minio\/(?=(?:minio|mc):)/,
    why: 'MinIO removed its images from Docker Hub in September 2026',
    movedTo: 'quay.io/minio/',
    source: 'apache/cloudberry-pxf#155',
  },
  {
    matches: /^docker\.io\/library\/(?=vault:(?!0\.|1\.(?:\d|1[0-3])\b)|consul:(?!0\.|1\.(?:\d|1[0-5])\b))/,
    why: 'the official images end with Vault 1.13 and Consul 1.15, and have no tag latest',
    movedTo: 'docker.io/hashicorp/',
    source: 'github.com/docker-library/docs, the history of vault/deprecated.md and consul/deprecated.md',
  },
  {
    matches: /^gcr\.io\/kubebuilder\/(?=kube-rbac-proxy:)/,
    why: 'Kubebuilder lost its registry when Container Registry was shut down',
    movedTo: 'quay.io/brancz/',
    source: 'kubero-dev/kubero#735',
  },
];

/** Bitnami did not copy the tags of old distributions to `bitnamilegacy`: bitnami/containers#86251. */
export const isMissingInLegacy = (image: string): boolean =>
  registryOf(image) === 'docker.io' &&
  /^bitnami(?:legacy)?\//.test(repositoryOf(image)) &&
  /-(?:debian-(?:8|9|10)|centos-7|ol-7)(?:-|$)/.test(tagOf(image));

/** Why an image cannot be pulled, and the same image where it can. Undefined if nothing is known against it. */
export function withdrawalOf(image: string): (Withdrawal & { readonly instead: string }) | undefined {
  const [, digest] = image.split('@');
  const tag = tagOf(image);
  const name = `${registryOf(image)}/${repositoryOf(image)}:${tag}`;
  const found = WITHDRAWALS.find(({ matches }) => matches.test(name));
  if (found === undefined) return undefined;
  const moved = name.replace(found.matches, found.movedTo).replace(/:$/, '');
  return { ...found, instead: digest === undefined ? moved : `${moved}@${digest}` };
}
