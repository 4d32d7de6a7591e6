/** Annotations by which the constructs, or an author, inform the prover about a StatefulSet. */

/** The pods that a replica needs in order to become ready: a value of `ReadinessModel`. */
export const READINESS_ANNOTATION = 'cdk8s-stateful/readiness';

/**
 * `majority`: the members vote, whatever readiness depends on, so a majority of them has to stay ready.
 * `majority-of-first-3`: only the first three members vote.
 */
export const QUORUM_ANNOTATION = 'cdk8s-stateful/quorum';

/**
 * The author's word that the members replicate each write before they acknowledge it, and fail over by themselves.
 * `majority`: a majority has each write, and has to stay. `any-member`: each member has each write, and one is enough.
 */
export const FAILOVER_ANNOTATION = 'cdk8s-stateful/failover';

/**
 * `true`: nobody needs the data, so `plan` lets a change delete them. It stands on a StatefulSet, a Deployment, a PVC
 * or a custom resource, or for a whole stage on its Namespace, Application, Kustomization or HelmRelease.
 */
export const DISPOSABLE_ANNOTATION = 'cdk8s-stateful/disposable';

/**
 * `true`: something that the manifests do not show backs up the volumes. It stands on a workload, a PVC or a Namespace.
 * On a workload, it and `disposable` can instead name volumes, with commas between them.
 */
export const BACKED_UP_ANNOTATION = 'cdk8s-stateful/backed-up-elsewhere';

/** Findings that the author accepts: `<rule>: <reason>`, one per line. */
export const ACCEPT_ANNOTATION = 'cdk8s-stateful/accept';

/** The guarantees that the author states, one per line. See stated.ts. */
export const GUARANTEES_ANNOTATION = 'cdk8s-stateful/guarantees';

/** Files that running servers apply by themselves, with commas between them: `CONFIGMAP` or `CONFIGMAP/KEY`. */
export const APPLIED_LIVE_ANNOTATION = 'cdk8s-stateful/applied-live';

/** On the pod template: a hash of the ConfigMaps that the pods read, so that a change of them rolls the pods. */
export const CONFIGURATION_ANNOTATION = 'cdk8s-stateful/configuration';

/** On the pod template: a hash of the scripts of an engine, so that a change of them rolls the pods. */
export const SCRIPTS_ANNOTATION = 'cdk8s-stateful/scripts';

/** On a StatefulSet: the path of its `StatefulDatabase` in the tree of constructs, which findings name. */
export const CONSTRUCT_ANNOTATION = 'cdk8s-stateful/construct';

/** On a StatefulSet: the properties of its `StatefulDatabase`, without secrets. See properties.ts. */
export const PROPERTIES_ANNOTATION = 'cdk8s-stateful/properties';

/** On a pod template: a hash of the scripts that its commands run from the ConfigMap `NAME-scripts`. */
export const COMMANDS_ANNOTATION = 'cdk8s-stateful/commands';

/** With the value `disabled`, Flux fills in no variable of the object (fluxcd/pkg, kustomize/kustomize_varsub.go). */
export const SUBSTITUTE_ANNOTATION = 'kustomize.toolkit.fluxcd.io/substitute';

/** On the Job of a migration: `CONFIGMAP/KEY`, which it writes when it has succeeded, and for which pods wait. */
export const MIGRATION_ANNOTATION = 'cdk8s-stateful/migration';

/** The beginning of that key for SQL files. It follows from the files, and not from the Job's image. */
export const SQL_MIGRATION_KEY = 'migration-sql-';

/** The beginning of the name of the variable by which a container waits for that key. */
export const MIGRATED_VARIABLE = 'MIGRATED_';

/** The variable by which a server knows since when its database exists. Only a recorded database has it. */
export const FOUNDED_VARIABLE = 'FOUNDED_AT';

/** The variable of the Job of `initialData` that names its source: `backups`, `dump` or `server`. */
export const INITIAL_DATA_VARIABLE = 'INITIAL_DATA';

/** On a pod: `true` lets it create an empty database, although the record shows that there was one. */
export const START_EMPTY_ANNOTATION = 'cdk8s-stateful/start-empty';

/** The engine of a `StatefulDatabase`, such as `postgresql`. Advice for such a set names its properties. */
export const ENGINE_ANNOTATION = 'cdk8s-stateful/engine';

/** By it, `plan` tells a database with the present defaults from an earlier one, which has another value or none. */
export const DEFAULTS_ANNOTATION = 'cdk8s-stateful/defaults';
export const PRESENT_DEFAULTS = '1.7';

/** The volume with the certificate of a `StatefulDatabase`, in every release. */
export const CERTIFICATES_VOLUME = 'certificates';

/**
 * `true` if a rollout that adds or removes that volume ends by itself; `removal` if that holds only for removing.
 * `streaming` if no standby falls behind meanwhile, which the running pods have to support too.
 */
export const ROLLING_CERTIFICATES_ANNOTATION = 'cdk8s-stateful/rolling-certificates';

/** The major release whose data the pods upgrade in place, before their servers start. */
export const UPGRADE_ANNOTATION = 'cdk8s-stateful/upgrades-from';

/** The `startDigest` of the pods of a `StatefulDatabase` with an engine of this library, before any patch. */
export const START_ANNOTATION = 'cdk8s-stateful/start';

/** The databases that are declared for applications, one per line. */
export const DATABASES_ANNOTATION = 'cdk8s-stateful/databases';

/** The Secret from which variables give the servers their own passwords. */
export const CREDENTIALS_ANNOTATION = 'cdk8s-stateful/credentials';

/** Whether the servers ask for a password, if that is a choice. Servers with and without one do not replicate. */
export const AUTHENTICATION_ANNOTATION = 'cdk8s-stateful/authentication';

/** The name of the superuser, if it cannot log in over the network. */
export const LOCAL_SUPERUSER_ANNOTATION = 'cdk8s-stateful/local-superuser';

/** Options of the engine that all members have to share, so that they cannot roll: `OPTION=VALUE`, one per line. */
export const FIXED_OPTIONS_ANNOTATION = 'cdk8s-stateful/fixed-options';

/** Present while servers without data found a new cluster: the option of the engine with which they join instead. */
export const FOUNDING_ANNOTATION = 'cdk8s-stateful/founds-without';

/** Present if new servers do not join by themselves: the steps for each, one per line, with POD for its name. */
export const JOINING_ANNOTATION = 'cdk8s-stateful/joining';

/**
 * How many members a lower `replicas` can take away without a step by hand. `any`: they hand over and leave as they
 * stop. `minority`: the others remove them afterwards, for which they need a majority.
 */
export const LEAVING_ANNOTATION = 'cdk8s-stateful/leaving';

/** The variable of a migration that the kubelet can set only while the Job is one of the applied manifests. */
export const CURRENT_MIGRATION_VARIABLE = 'CDK8S_STATEFUL_CURRENT';

/** The variable of a migration that the kubelet can set only while the Job has the lock of its database. */
export const MIGRATION_LOCK_VARIABLE = 'CDK8S_STATEFUL_LOCK';

/** The key of the accounts' ConfigMap from which CURRENT_MIGRATION_VARIABLE comes. Pods that mount it ignore it. */
export const CURRENT_MIGRATION_KEY = /^\.job-[0-9a-f]{8}$/;

/** On a running pod whose probes cannot print it: the present refusal of its script. */
export const REFUSAL_ANNOTATION = 'cdk8s-stateful/refusal';

/**
 * On a running primary with continuous backups: `at=`, `backup=` and `waiting=`, in seconds since the epoch. They are the
 * time of the report, the end of the newest backup in the bucket, and since when WAL waits for its upload, or else 0.
 */
export const BACKUP_STATE_ANNOTATION = 'cdk8s-stateful/backup-state';

/** The continuous backups of PostgreSQL, one fact per line: `place=`, and if set `retention=` in days and `encryption=`. */
export const CONTINUOUS_BACKUPS_ANNOTATION = 'cdk8s-stateful/continuous-backups';

/** The continuous backups from which empty servers restore: `place=`, and if set `history=` and `time=`. */
export const CONTINUOUS_SOURCE_ANNOTATION = 'cdk8s-stateful/continuous-source';

/** The end of the name of a Secret whose certificate the database issues itself. */
export const ISSUED_SUFFIX = '-issued-certificate';

/**
 * How the servers use a certificate that their database issues, one word per line: `optional` if clients can still log in
 * without TLS, and `full-stop` if it is not issued while a server runs without it.
 */
export const ISSUANCE_ANNOTATION = 'cdk8s-stateful/issuance';

/** On a workload: the databases that offer TLS, and that it does not verify. Each line is NAME or NAMESPACE/NAME. */
export const PLAIN_CONNECTIONS_ANNOTATION = 'cdk8s-stateful/plain-connections';

/** On a database that offers TLS: its connection Secrets without TLS, one per line. */
export const PLAIN_SECRETS_ANNOTATION = 'cdk8s-stateful/plain-secrets';
