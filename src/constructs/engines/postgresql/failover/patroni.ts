import { ApiObject, Duration, JsonPatch } from 'cdk8s';
import { allowPatroni } from './patroni-rights';
import { warnOfSpellings } from './patroni-spellings';
import { confinePatroniToken } from './patroni-token';
import {
  BACKUP_STATE_ANNOTATION,
  CERTIFICATES_VOLUME,
  LEAVING_ANNOTATION,
  REFUSAL_ANNOTATION,
  ROLLING_CERTIFICATES_ANNOTATION,
} from '../../../../manifest/annotations';
import * as kplus from '../../../kplus';
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { TaskPlan } from '../../../model/contract/task-plan';
import { PINNED, script } from '../../../scripts/script';
import { referencedNames, userText } from '../../../toolkit/server/user-variables';
import { addZone, ZONE_VALUES } from '../../../toolkit/server/zone';
import { CERTIFICATE_REPORT } from '../../../toolkit/tls/checked-certificates';
import { refuse } from '../../../validation/refuse';
import { literal, values } from '../../../pod-parts/container-parts';
import { ClientService } from '../../../workload/options/client-service';
import { ReadinessModel } from '../../../workload/options/readiness-model';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { hostBasedAuthentication, Logins } from '../authentication';
import { Postgresql } from '../base/postgresql';
import { PATRONI_PROFILE } from '../base/profile';
import { ContainerParts } from '../container-parts';
import { planContinuousBackups } from '../continuous/continuous-tasks';
import {
  addFollowerScripts,
  FOLLOW_SCRIPT,
  FOLLOWER_FILES,
  followBucket,
  logsInByCertificate,
  standbyLimitsOf,
} from '../follower/follower-scripts';
import { PostgresqlFailover } from '../options';
import { logSizes, PEER_TIMEOUT, slotSize, settingsFile } from '../parameters';
import {
  CERTIFICATES,
  CONFIGURATION,
  MEMORY,
  PORT,
  REPLICAS_FILE,
  SIZES_FILE,
  SLOT_LIMIT_FILE,
  SLOT_REPORT_FILE,
} from '../paths';
import { addPatroniCopy, patroniImageOf } from '../server/patroni-copy';
import { PARAMETER_FILES, SplitParameters, splitParameters } from '../server/reload';
import { demandsTls } from '../../../toolkit/tls/issuance';

const API_PORT = 8008;
/** Not `app.kubernetes.io/instance`: Patroni copies the label to its ConfigMaps, and GitOps tools would prune them. */
const SCOPE_LABEL = 'cdk8s-stateful/cluster';
const ROLE_LABEL = 'cdk8s-stateful/role';
const SETTINGS = `${MEMORY}/patroni.json`;
/** Patroni leaves no way to add to `primary_conninfo`, so the time limit comes from a service file of libpq. */
const CONNECTION_DEFAULTS = { PGSERVICEFILE: `${MEMORY}/pg_service.conf`, PGSERVICE: 'peers' };

/** Patroni reads these only from the store: patroni/postgresql/config.py, CMDLINE_OPTIONS. */
const SHARED_PARAMETERS = [
  'max_connections',
  'max_locks_per_transaction',
  'max_prepared_transactions',
  'max_replication_slots',
  'max_wal_senders',
  'max_worker_processes',
  'track_commit_timestamp',
  'wal_keep_size',
  'wal_level',
  'wal_log_hints',
];
/** Patroni sets these itself. */
const OWN_PARAMETERS = ['synchronous_standby_names', 'primary_conninfo', 'listen_addresses', 'port', 'hot_standby'];

/** The settings of all members: https://patroni.readthedocs.io/en/latest/dynamic_configuration.html */
const SHARED_SETTINGS = {
  // Not `quorum`: with it, a primary whose Patroni hangs commits with the answer of a standby that is not promoted.
  synchronous_mode: true,
  // The synchronous standby has every acknowledged commit, however far it lags behind an open transaction. With
  // Patroni's default of 1 MiB, nobody is promoted during an import: is_lagging in patroni/ha.py.
  maximum_lag_on_failover: Number.MAX_SAFE_INTEGER,
  // Without the API server, the primary goes on as long as it reaches all members.
  failsafe_mode: true,
  // A primary that does not start again, such as one with a full volume, is replaced after this many seconds.
  primary_start_timeout: 30,
  // Patroni would drop every slot that it does not know, such as the slot of Debezium or a subscriber:
  // postgresql/slots.py. So watch-member.sh drops the slot of a removed member, which Patroni creates again for this
  // many seconds.
  ignore_slots: [{ type: 'logical' }, { type: 'physical' }],
  member_slots_ttl: 60,
};

/**
 * From this number of servers on, commits wait while no standby is left: strict-mode.py. With two servers, each restart
 * would stop the writes. Patroni ignores the key.
 */
const STRICT_MODE = { strict_from: 3 };

/**
 * A rollout waits for a standby that still has much WAL to receive. The lag of its replay does not count, because each
 * long query holds that up: https://patroni.readthedocs.io/en/latest/rest_api.html#health-check-endpoints
 */
const READINESS = '/readiness?mode=write&lag=1GB';

/**
 * After its ServiceAccount was replaced, a pod gets 401 until the kubelet renews its token. Patroni would take that for a
 * lost lock. A retried status counts as an API server that is down, to which `failsafe_mode` applies.
 */
const RETRY_UNAUTHORIZED = { retriable_http_codes: [401] };

/** Patroni's shortest lock: with its default of 30 seconds, a lost node pauses writes for up to 40. */
const SHORT_LOCK = { ttl: 20, loop_wait: 4, retry_timeout: 8 };

/** https://www.postgresql.org/docs/17/logical-replication-failover.html */
const SLOT_SYNC = { sync_replication_slots: 'on', hot_standby_feedback: 'on' };
const SLOT_SYNC_SINCE = 17;

/** Patroni reloads the rules whenever it likes, and those for certificates would lock all clients out of older pods. */
const PLAIN_RULES = 'pg_hba-plain.conf';

/** Commits wait until the primary gives up a standby whose node is lost. By default, that takes a minute. */
const TIMEOUTS = { wal_sender_timeout: '15s', wal_receiver_timeout: '15s' };

/** The scripts of a fixed primary. Its pods meet them if the new manifests are applied before the servers are stopped. */
const RETIRED_SCRIPTS = {
  'start.sh':
    'echo "The database has got failover, and this pod lacks it. Take the steps of plan, or revert." >&2; exit 1',
  'alive.sh': '',
  'ready.sh': '',
};

/**
 * PostgreSQL whose primary Patroni chooses, with ConfigMaps as its store. See `PostgresqlOptions.failover`.
 *
 * @see https://patroni.readthedocs.io/en/latest/kubernetes.html
 */
export class Patroni extends Postgresql {
  /** After all servers were lost, only the last primary or its synchronous standby can take over. */
  public readonly readinessModel: ReadinessModel = ReadinessModel.PEERS_OF_LAST_RUN;
  public readonly supportsZones: boolean = true;
  public readonly profile = PATRONI_PROFILE;
  public readonly finishPods = confinePatroniToken;
  public readonly standbyLimits = standbyLimitsOf(this.options);
  public readonly standbyService: ClientService = {
    name: 'standbys',
    port: PORT,
    portName: 'postgresql',
    roleLabels: { [ROLE_LABEL]: 'replica' },
  };

  protected readonly hasStandbys = true;
  protected readonly primary = { roleLabels: { [ROLE_LABEL]: 'primary' } };

  public continuousTasks(workload: StatefulWorkload, request: DatabaseRequest): TaskPlan[] {
    return planContinuousBackups(workload, request, this.options);
  }

  public addFollowerScripts(workload: StatefulWorkload): void {
    addFollowerScripts(workload, this.options);
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    super.addTo(workload, request);
    followBucket(workload, request);
  }

  protected logins(workload: StatefulWorkload, request: DatabaseRequest): Logins {
    const memberName = logsInByCertificate(request) ? workload.name : undefined;
    return { ...super.logins(workload, request), memberName, takesOver: request.takeover !== undefined };
  }

  protected furtherLiveFiles(): string[] {
    return ['pg_ident.conf', ...FOLLOWER_FILES];
  }

  protected addContainers(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    { common, environment, preparation }: ContainerParts,
  ): kplus.Container[] {
    const { failover = {} } = this.options;
    const continuous = this.continuousBackups(workload, request);
    if (continuous === undefined) requireOneImage(workload, failover);
    if (failover.image !== undefined) requireOwnImage(workload, request.image);
    const mounts = continuous?.addCopy(this.options, common) ?? [];
    requireParameters(workload, Object.keys(this.options.parameters ?? {}));
    warnOfSpellings(workload, this.options, SHARED_PARAMETERS);
    allowPatroni(workload, request.replicas, failover.image !== undefined);
    workload.podMetadata.addLabel(SCOPE_LABEL, workload.name);
    workload.metadata.addAnnotation(LEAVING_ANNOTATION, 'any');
    // See follow-primary.py.
    workload.metadata.addAnnotation(ROLLING_CERTIFICATES_ANNOTATION, 'streaming');
    const settings = JSON.stringify(this.settings(workload, request));
    if (failover.image === undefined) mounts.push(...addPatroniCopy(workload, common, patroniImageOf(this.options)));
    const containers = [
      workload.addInitContainer({
        ...common,
        name: 'prepare',
        command: this.prepareCommand(),
        args: this.parametersWithVariables(workload),
        envVariables: { ...environment, ...preparation, ...values({ SETTINGS: literal(settings) }) },
      }),
      workload.addContainer({
        ...common,
        name: 'postgresql',
        // As process 1, it gets the signal to stop, and hands over before it ends.
        command: this.startCommand(workload, request),
        envVariables: { ...environment, ...values({ PATRONICTL_CONFIG_FILE: SETTINGS, ...CONNECTION_DEFAULTS }) },
        ports: [
          { number: PORT, name: 'postgresql' },
          { number: API_PORT, name: 'patroni' },
        ],
        lifecycle: { preStop: kplus.Handler.fromCommand(['python3', `${PINNED}/member.py`, 'leave']) },
        ...probes(request),
      }),
    ];
    for (const container of containers) {
      for (const { path, volume, ...options } of mounts) container.mount(path, volume, options);
    }
    continuous?.equipRestore(containers, this.options);
    // Members read the label of a pod from the API server.
    if (request.zones?.image !== undefined) addZone(workload, containers[1], request);
    // A Patroni that hangs would not stop its server, so it gets no time for that. cdk8s-plus lacks the field.
    const grace = JsonPatch.add('/spec/template/spec/containers/0/livenessProbe/terminationGracePeriodSeconds', 1);
    ApiObject.of(workload).addJsonPatch(grace);
    return containers;
  }

  protected prepareCommand(): string[] {
    return ['python3', `${PINNED}/member.py`, 'prepare'];
  }

  protected startCommand(_workload: StatefulWorkload, _request: DatabaseRequest): string[] {
    return ['sh', `${PINNED}/patroni.sh`];
  }

  protected loginRules(logins: Logins): { [name: string]: string } {
    return { ...super.loginRules(logins), [PLAIN_RULES]: hostBasedAuthentication({ ...logins, encrypted: false }) };
  }

  protected filesOfOtherPods(): { [name: string]: string } {
    return RETIRED_SCRIPTS;
  }

  protected scripts(): { [name: string]: string } {
    return {
      'library.sh': script('postgresql/server/library.sh', { replicas_file: REPLICAS_FILE }),
      'prepare.sh': script('postgresql/failover/bootstrap.sh'),
      'passfile.sh': script('postgresql/server/passfile.sh'),
      'member.py': script('postgresql/failover/member.py', {
        REPLICAS_FILE,
        SIZES_FILE,
        SLOT_LIMIT_FILE,
        PEER_TIMEOUT,
        REFUSAL_ANNOTATION,
        BACKUP_STATE_ANNOTATION,
        CERTIFICATES_VOLUME,
        DECLARED_FILE: PARAMETER_FILES.declared_file,
        ACCEPTED_FILE: PARAMETER_FILES.accepted_file,
        ZONE_FILE: ZONE_VALUES.zone_file,
        ZONE_LABEL: ZONE_VALUES.zone_label,
      }),
      'patroni.sh': script('postgresql/failover/patroni.sh', {
        slot_limit_file: SLOT_LIMIT_FILE,
        replicas_file: REPLICAS_FILE,
        ...PARAMETER_FILES,
      }),
      'watch-member.sh': script('postgresql/failover/watch-member.sh', {
        scope_label: SCOPE_LABEL,
        slot_limit_file: SLOT_LIMIT_FILE,
        slot_report_file: SLOT_REPORT_FILE,
        rejection_file: PARAMETER_FILES.rejection_file,
        certificate_report_file: `${CERTIFICATES}/${CERTIFICATE_REPORT}`,
      }),
      'watch-hang.sh': script('postgresql/failover/watch-hang.sh'),
      'create-replica.sh': script('postgresql/failover/create-replica.sh'),
      'may-promote.sh': script('postgresql/failover/may-promote.sh'),
      'on-role.sh': script('postgresql/failover/on-role.sh'),
    };
  }

  protected sizesFile(request: DatabaseRequest): string {
    const { max_wal_size, wal_keep_size } = logSizes(request);
    return settingsFile({ max_wal_size, wal_keep_size, ...slotSize(request) }, this.options.parameters);
  }

  protected userParameters(): SplitParameters {
    return splitParameters(this.options, SHARED_PARAMETERS);
  }

  private defaults(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
    return this.parameters(request, {
      ...TIMEOUTS,
      ...this.continuousBackups(workload, request)?.parameters,
      ...(this.syncsSlots && SLOT_SYNC),
      ...(!demandsTls(request) && { hba_file: `${CONFIGURATION}/${PLAIN_RULES}` }),
    });
  }

  /** These are arguments, because a quote in the value of a variable would break the JSON in SETTINGS. */
  private parametersWithVariables(workload: StatefulWorkload): string[] | undefined {
    const parameters = Object.entries(this.options.parameters ?? {})
      .map(([name, value]) => `${name}=${value}`)
      .filter((parameter) => referencedNames(parameter).length > 0);
    return parameters.length > 0 ? parameters.map((parameter) => userText(workload, parameter)) : undefined;
  }

  private get syncsSlots(): boolean {
    const { version, failover, parameters = {} } = this.options;
    if (parameters.sync_replication_slots !== undefined) return parameters.sync_replication_slots === 'on';
    return parameters.wal_level === 'logical' && parseInt(version) >= SLOT_SYNC_SINCE && failover?.image === undefined;
  }

  private sharedSettings(parameters: object): object {
    return {
      ...SHARED_SETTINGS,
      ...(this.options.failover?.image === undefined && SHORT_LOCK),
      postgresql: { use_slots: true, parameters },
    };
  }

  /** Patroni's configuration, without what member.py adds: the pod's name, passwords, sizes and reloaded parameters. */
  private settings(workload: StatefulWorkload, request: DatabaseRequest): object {
    const { atStart } = this.userParameters();
    const parameters = { ...this.defaults(workload, request), ...atStart };
    // An expanded variable could break the JSON. These values come from `parametersWithVariables` instead.
    const all = Object.entries(parameters)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [name, referencedNames(value).length > 0 ? '' : String(value)]);
    const shared = Object.fromEntries(all.filter(([name]) => SHARED_PARAMETERS.includes(name)));
    const [certfile, keyfile, cacert] = ['tls.crt', 'tls.key', 'ca.crt'].map((file) => `${CERTIFICATES}/${file}`);
    const replicator = {
      username: 'replicator',
      ...(request.tls ? { sslmode: 'verify-full', sslrootcert: cacert } : {}),
    };
    const onRole = `sh ${PINNED}/on-role.sh`;
    return {
      scope: workload.name,
      kubernetes: { labels: {}, scope_label: SCOPE_LABEL, role_label: ROLE_LABEL, ...RETRY_UNAUTHORIZED },
      // A reload reads it from here: reload_config in patroni/dcs/kubernetes.py gets the whole configuration.
      ...RETRY_UNAUTHORIZED,
      restapi: { listen: `*:${API_PORT}`, ...(request.tls ? { certfile, keyfile } : {}) },
      // With a certfile, `insecure` still checks the authority, and only leaves out the host name (patroni/request.py).
      // Members reach each other's API by address, which the certificate does not have.
      ...(request.tls ? { ctl: { cacert, certfile, keyfile, insecure: true } } : {}),
      watchdog: { mode: 'off' },
      ...STRICT_MODE,
      bootstrap: { dcs: this.sharedSettings(shared) },
      postgresql: {
        listen: `*:${PORT}`,
        use_unix_socket: true,
        use_unix_socket_repl: true,
        pgpass: `${MEMORY}/pgpass`,
        authentication: { superuser: { username: 'postgres' }, replication: replicator, rewind: replicator },
        // A former primary drops what it never confirmed, or else copies the new one.
        use_pg_rewind: true,
        remove_data_directory_on_rewind_failure: true,
        create_replica_methods: ['copy'],
        copy: { command: `sh ${PINNED}/create-replica.sh` },
        // Only a standby cluster names this method.
        source: { command: `python3 ${CONFIGURATION}/${FOLLOW_SCRIPT} copy`, no_leader: true },
        pre_promote: `sh ${PINNED}/may-promote.sh`,
        callbacks: { on_start: onRole, on_role_change: onRole },
        parameters: Object.fromEntries(all.filter(([name]) => !(name in shared))),
      },
    };
  }
}

function probes({ tls }: DatabaseRequest): kplus.ContainerOpts {
  const ask = (path: string, failureThreshold: number): kplus.Probe =>
    kplus.Probe.fromHttpGet(path, {
      port: API_PORT,
      scheme: tls ? kplus.ConnectionScheme.HTTPS : kplus.ConnectionScheme.HTTP,
      periodSeconds: Duration.seconds(5),
      timeoutSeconds: Duration.seconds(15),
      failureThreshold,
    });
  // Patroni answers also while its server recovers or is copied. If it hangs, its lock expires and a standby takes
  // over, so the liveness probe can wait until long after that.
  return { startup: ask('/liveness', 60), liveness: ask('/liveness', 6), readiness: ask(READINESS, 3) };
}

/** Unless pgBackRest comes from `patroniImage`. */
function requireOneImage(workload: StatefulWorkload, { image, patroniImage }: PostgresqlFailover): void {
  if (image === undefined || patroniImage === undefined) return;
  refuse(
    workload,
    'failover has image and patroniImage',
    'the servers would use only the Patroni of image',
    'Leave one of them out',
  );
}

function requireOwnImage(workload: StatefulWorkload, image: string): void {
  if (!/^$|^(docker\.io\/)?(library\/)?postgres([:@]|$)/.test(image)) return;
  refuse(
    workload,
    `PostgreSQL has failover, and the image is '${image}'`,
    'the official image has no Patroni, so no server would start',
    'Leave failover.image out. Patroni is then copied into the pods',
  );
}

function requireParameters(workload: StatefulWorkload, names: readonly string[]): void {
  const name = names.find((each) => OWN_PARAMETERS.includes(each));
  if (name === undefined) return;
  refuse(
    workload,
    `PostgreSQL has failover, and the parameter ${name}`,
    'Patroni sets it, so your value would have no effect',
    `Leave ${name} out. With failover, each commit waits for a standby`,
  );
}
