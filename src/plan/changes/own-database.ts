/** The facts that a `StatefulDatabase` states in the annotations of its set. */
import { releasedAnnotations } from './released-databases';
import type { ServerChange } from './server-change';
import type { UnchangedSet, UpdatedSet } from './set-change';
import { versionOf } from '../../images/reference';
import {
  AUTHENTICATION_ANNOTATION,
  CERTIFICATES_VOLUME,
  CREDENTIALS_ANNOTATION,
  DATABASES_ANNOTATION,
  DEFAULTS_ANNOTATION,
  ENGINE_ANNOTATION,
  FIXED_OPTIONS_ANNOTATION,
  FOUNDING_ANNOTATION,
  JOINING_ANNOTATION,
  LEAVING_ANNOTATION,
  LOCAL_SUPERUSER_ANNOTATION,
  ROLLING_CERTIFICATES_ANNOTATION,
  UPGRADE_ANNOTATION,
} from '../../manifest/annotations';
import type { StringMap } from '../../manifest/api/types';
import { annotationOf, annotationsOf } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { podOf } from '../../prove/rules/pods';
import type { Subject } from '../../subject';
import type { Pods } from '../../subject/pods';

export type Edit = UpdatedSet | UnchangedSet;

export const ownEngineOf = (set: Pods): string | undefined => annotationOf(set.manifest.raw, ENGINE_ANNOTATION);

export const hasCertificate = (set: Pods): boolean =>
  (podOf(set).volumes ?? []).some(({ name }) => name === CERTIFICATES_VOLUME);

/** Whether `tlsSecretName` is added or removed. */
export const switchesCertificates = ({ before, after }: ServerChange): boolean =>
  ownEngineOf(after) !== undefined && hasCertificate(before) !== hasCertificate(after);

/** Whether the members beyond a lower number of replicas leave their cluster without a step by hand. */
export function shrinksTo(set: Subject, from: number, to: number): boolean {
  const leaving = annotationOf(set.manifest.raw, LEAVING_ANNOTATION);
  return to > 0 && to < from && (leaving === 'any' || (leaving === 'minority' && 2 * to > from));
}

/** Whether the pods of a set upgrade the data that a server of this image has written. */
export const upgradesDataOf = (set: Pods, image: string): boolean =>
  annotationOf(set.manifest.raw, UPGRADE_ANNOTATION) === String(versionOf(image)?.[0]);

export interface DatabaseFacts {
  readonly databases: readonly string[];
  /** The superuser, if it cannot log in over the network. */
  readonly localSuperuser?: string;
  /** The Secret with the passwords of the servers. */
  readonly credentials?: string;
  /** `true` or `false`: whether the servers demand a password of each other. */
  readonly authentication?: string;
  /** Options that cannot change, as `NAME=VALUE`. */
  readonly fixedOptions: readonly string[];
  /** The option without which new servers found a cluster of their own. */
  readonly foundingOption?: string;
  /** The steps that make a new server a member, with `POD` for its name. */
  readonly joiningSteps: readonly string[];
  /** Whether a rollout can switch certificates: `removal` only off, `true` also on, `streaming` without lag. */
  readonly rollingCertificates?: string;
  /** The version of the defaults. */
  readonly defaults?: string;
}

function readFacts(annotations: StringMap): DatabaseFacts {
  const lines = (key: string): string[] => annotations[key]?.split('\n') ?? [];
  return {
    databases: lines(DATABASES_ANNOTATION),
    localSuperuser: lines(LOCAL_SUPERUSER_ANNOTATION)[0],
    credentials: lines(CREDENTIALS_ANNOTATION)[0],
    authentication: lines(AUTHENTICATION_ANNOTATION)[0],
    fixedOptions: lines(FIXED_OPTIONS_ANNOTATION),
    foundingOption: lines(FOUNDING_ANNOTATION)[0],
    joiningSteps: lines(JOINING_ANNOTATION),
    rollingCertificates: lines(ROLLING_CERTIFICATES_ANNOTATION)[0],
    defaults: lines(DEFAULTS_ANNOTATION)[0],
  };
}

/** Both are empty if the new set is no `StatefulDatabase`. */
export const databaseFacts = perObject((edit: Edit): { before: DatabaseFacts; after: DatabaseFacts } => {
  const { before, after } = edit;
  if (ownEngineOf(after) === undefined) return { before: readFacts({}), after: readFacts({}) };
  const oldAnnotations =
    ownEngineOf(before) === undefined ? releasedAnnotations(edit) : annotationsOf(before.manifest.raw);
  return { before: readFacts(oldAnnotations), after: readFacts(annotationsOf(after.manifest.raw)) };
});
