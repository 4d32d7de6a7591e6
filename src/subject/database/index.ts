/**
 * The checker's view of a `StatefulDatabase`. No other folder reads the annotations in which the construct states its
 * facts: test/subject/database.test.ts. parts.ts has its other objects, and accounts.ts its databases and roles.
 */
import * as keys from '../../manifest/annotations';
import { parseAssignments } from '../../manifest/assignments';
import type { StringMap } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { type Properties, parseProperties, withinLimit } from '../../manifest/properties';
import { podSpec } from '../../manifest/workloads';
import { publicProperties } from './property-text';

export interface ContinuousBackups {
  readonly place?: string;
  /** In days. */
  readonly retention?: string;
  /** The Secret with the passphrase. */
  readonly encryption?: string;
}

interface ContinuousSource {
  readonly place?: string;
  readonly history?: string;
  readonly time?: string;
}

/** The facts by which `plan` judges an edit, also of a release that did not state them. */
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
  /** `PRESENT_DEFAULTS`, or the earlier defaults that the program chose. Absent for the defaults of 1.2 and earlier. */
  readonly defaults?: string;
}

export interface Database extends DatabaseFacts {
  /** Such as `postgresql`. */
  readonly engine: string;
  /** The words of `ISSUANCE_ANNOTATION`. */
  readonly issuance: readonly string[];
  /** `any` or `minority`: the members that a lower `replicas` can take away without a step by hand. */
  readonly leaving?: string;
  /** The major release whose data the pods upgrade. */
  readonly upgradesFrom?: string;
  readonly continuousBackups?: ContinuousBackups;
  readonly continuousSource?: ContinuousSource;
  /** The `startDigest` of the pods before any patch. */
  readonly startDigest?: string;
  /** The program's own words. They explain a change, and decide nothing. Absent before 1.5.0, and for custom engines. */
  readonly properties?: Properties;
}

/** Undefined for any other object than the StatefulSet of a `StatefulDatabase` of release 1.2.0 or later. */
export const readDatabase = perObject((set: JsonObject): Database | undefined => {
  const annotations: Partial<StringMap> = annotationsOf(set);
  const engine = annotations[keys.ENGINE_ANNOTATION];
  // The rules of a database read its server, and older API servers store a StatefulSet without containers.
  if (engine === undefined || podSpec(set).containers.length === 0) return undefined;
  const lines = (key: string): string[] => annotations[key]?.split('\n') ?? [];
  const properties = annotations[keys.PROPERTIES_ANNOTATION];
  return {
    engine,
    databases: lines(keys.DATABASES_ANNOTATION),
    localSuperuser: annotations[keys.LOCAL_SUPERUSER_ANNOTATION],
    credentials: annotations[keys.CREDENTIALS_ANNOTATION],
    authentication: annotations[keys.AUTHENTICATION_ANNOTATION],
    fixedOptions: lines(keys.FIXED_OPTIONS_ANNOTATION),
    foundingOption: annotations[keys.FOUNDING_ANNOTATION],
    joiningSteps: lines(keys.JOINING_ANNOTATION),
    rollingCertificates: annotations[keys.ROLLING_CERTIFICATES_ANNOTATION],
    issuance: lines(keys.ISSUANCE_ANNOTATION),
    defaults: annotations[keys.DEFAULTS_ANNOTATION],
    leaving: annotations[keys.LEAVING_ANNOTATION],
    upgradesFrom: annotations[keys.UPGRADE_ANNOTATION],
    continuousBackups: parseAssignments(annotations[keys.CONTINUOUS_BACKUPS_ANNOTATION]),
    continuousSource: parseAssignments(annotations[keys.CONTINUOUS_SOURCE_ANNOTATION]),
    startDigest: annotations[keys.START_ANNOTATION],
    // Release 1.5.0 wrote properties of any size.
    properties: properties === undefined ? undefined : withinLimit(publicProperties(parseProperties(properties))),
  };
});

interface Workload {
  readonly manifest: { readonly raw: JsonObject };
}

export const databaseOf = ({ manifest }: Workload): Database | undefined => readDatabase(manifest.raw);

/** Whether a `StatefulDatabase` wrote the set. Its user edits a cdk8s app, and not the manifest. */
export const isDatabase = (set: Workload): boolean => databaseOf(set) !== undefined;

export const ownEngineOf = (set: Workload): string | undefined => databaseOf(set)?.engine;

/** Whether the database issues its certificate itself, with a CA that no other certificate has. */
export const hasIssuedCertificate = ({ manifest }: Workload): boolean =>
  (podSpec(manifest.raw).volumes ?? []).some(
    ({ name, secret }) => name === keys.CERTIFICATES_VOLUME && secret?.secretName?.endsWith(keys.ISSUED_SUFFIX),
  );

export const hasCertificate = ({ manifest }: Workload): boolean =>
  (podSpec(manifest.raw).volumes ?? []).some(({ name }) => name === keys.CERTIFICATES_VOLUME);

/** Whether its servers refuse clients without TLS. */
export const demandsTls = (set: Workload): boolean =>
  hasCertificate(set) && !databaseOf(set)?.issuance.includes('optional');
