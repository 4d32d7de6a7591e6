import { revisionName } from '../../admission/revision-name';
import type { ManifestObject, StatefulSet } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { type Subject, podName } from '../../subject';
import { linear } from '../../manifest/linear';

/** Names and images for the small integers in a state. */
export interface Names {
  pod(slot: number): string;
  /** The claims of one ordinal, one per claim template. */
  claims(slot: number): readonly string[];
  /** The volumes of one ordinal's claims, named after the claims, where provisioners use their UIDs. */
  volumes(slot: number): readonly string[];
  node(index: number): string;
  image(template: number): string;
  revision(template: number): string;
}

/** The image's repository: `registry:5000/team/db` of `registry:5000/team/db:17@sha256:...`. */
const repositoryOf = (image: string): string => image.replace(linear(/@.*$/), '').replace(/:[^/:]*$/, '');

/**
 * The images of a scenario: the manifest's own, one that cannot be pulled where the scenario needs it, and the one that
 * it rolls out, which is the former where there is no other.
 */
export function imagesOf(subject: Subject, count: number, broken: number, rolledOut?: string): string[] {
  const repository = repositoryOf(subject.image);
  const isAllBroken = broken === 2 ** count - 2;
  return Array.from({ length: count }, (_, t) => {
    if (t === 0) return subject.image;
    if (((broken >>> t) & 1) === 1) return (isAllBroken ? rolledOut : undefined) ?? `${repository}:broken`;
    return rolledOut ?? `${repository}:${broken === 0 ? 'next' : 'fixed'}`;
  });
}

/** Cached, because hashing a template takes time, and all runs of a set use the same few. */
const knownRevisions = perObject((_: ManifestObject<StatefulSet>) => new Map<string, string>());

/** The name of the ControllerRevision for a template with another first image, as after `kubectl set image`. */
export function revisionOf({ manifest, kubernetes: { version } }: Subject, image: string): string {
  const known = knownRevisions(manifest);
  const key = `${version} ${image}`;
  const name = known.get(key) ?? revisionWith(manifest.object, version, image);
  known.set(key, name);
  return name;
}

function revisionWith(set: StatefulSet, version: string, image: string): string {
  const { template } = set.spec;
  const containers = template.spec.containers.map((container, index) =>
    index === 0 ? { ...container, image } : container,
  );
  const changed = { ...set, spec: { ...set.spec, template: { ...template, spec: { ...template.spec, containers } } } };
  return revisionName(version, changed);
}

export function namesOf(subject: Subject, images: readonly string[]): Names {
  return {
    pod: (slot) => podName(subject, slot),
    claims: (slot) => subject.claims.map((claim) => `${claim.name}-${podName(subject, slot)}`),
    volumes: (slot) => subject.claims.map((claim) => `pvc-${claim.name}-${podName(subject, slot)}`),
    node: (index) => subject.nodes[index].name,
    image: (template) => images[template],
    revision: (template) => revisionOf(subject, images[template]),
  };
}
