import { Duration } from 'cdk8s';
import { ETCD_PROFILE } from './profile';
import {
  APPLIED_LIVE_ANNOTATION,
  FOUNDING_ANNOTATION,
  JOINING_ANNOTATION,
  LEAVING_ANNOTATION,
} from '../../../manifest/annotations';
import * as kplus from '../../kplus';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { script } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { clientPorts, memberPorts } from '../../toolkit/images/official-image';
import { requireRelease } from '../../toolkit/images/release';
import { copyShell, SHELL } from '../../toolkit/images/shell';
import { configMap } from '../../toolkit/server/configuration';
import { addServer, CERTIFICATES, members } from '../../toolkit/server/server';
import { goMemory } from '../../toolkit/sizing/sizes';
import { certificates, clientFiles } from '../../toolkit/tls/certificates';
import { refuse } from '../../validation/refuse';
import { SMALL, UNPRIVILEGED, values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';
import { unlessOwnTls } from '../../toolkit/tls/issuance';
import { Client, ClientSettings } from '../../model/contract/client';

const DATA = '/var/lib/etcd';
const CLIENT_PORT = clientPorts('etcd').client;
const METRICS_PORT = 8080;
/** Before its first start, a server receives the backup to restore at this port. */
const INBOX_PORT = 2378;
const PEER_PORT = memberPorts('etcd').peer;

const TOKEN = 'initial-cluster-token';

/** The options that decide how a cluster is founded, or where the init containers find a server and its data. */
const FOUNDING = /^(name|(data|wal)-dir|initial-(cluster(-state)?|advertise-peer-urls)|listen-metrics-urls)$/;

/** Options of `Engine.etcd`. */
export interface EtcdOptions {
  /** The release, such as '3.6.7': 3.6 or later, with all three numbers. */
  readonly version: string;

  /**
   * Whether the cluster exists. A server without data then joins it instead of bootstrapping a new one. Set this once
   * the cluster runs: without it, you cannot add servers, and one that lost its volume does not replace itself. It
   * restarts no server.
   *
   * @default false
   */
  readonly isFormed?: boolean;

  /**
   * Command line options, such as `{ 'quota-backend-bytes': '8589934592' }`. They override the defaults of this
   * library. A change restarts the servers one by one.
   *
   * @default - the defaults of etcd, but revisions are compacted after an hour
   * @see https://etcd.io/docs/latest/op-guide/configuration/
   */
  readonly configuration?: { [name: string]: string };

  /**
   * The name of an existing Secret whose key `password` holds the password of the user `root`. Backups, and servers
   * that join or leave, need it once you have run `etcdctl auth enable`.
   *
   * @default - they do not log in
   */
  readonly rootSecretName?: string;

  /**
   * An image with a statically linked BusyBox, for init containers and backups. The image of the server has no shell.
   *
   * @default 'docker.io/library/busybox:1.37.0-musl'
   */
  readonly shellImage?: string;
}

/**
 * An etcd cluster. See `Engine.etcd`.
 *
 * The image has no shell, so options and variables configure the server, and scripts run with BusyBox.
 *
 * @see https://github.com/etcd-io/etcd/blob/main/Dockerfile
 */
export class Etcd extends BuiltInEngine {
  public readonly applicationName = 'etcd';
  public readonly profile = ETCD_PROFILE;
  public readonly image: string;
  public readonly readinessModel = ReadinessModel.MAJORITY;
  public readonly terminationGracePeriod = Duration.seconds(30);
  public readonly securityContext: kplus.PodSecurityContextProps = { user: 1000, group: 1000, fsGroup: 1000 };
  public readonly needsMajority: boolean = true;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  /** The server reads its certificate for each connection: client/pkg/transport/listener.go */
  public readonly reloadsCertificates: boolean = true;

  constructor(private readonly options: EtcdOptions) {
    super();
    this.image = `gcr.io/etcd-development/etcd:v${options.version}`;
    const issuance = { needsFullStop: true, hasClientCertificate: true } as const;
    this.issuance = unlessOwnTls(
      Object.keys(options.configuration ?? {}),
      /(cert-file|auto-tls|(client|peer)-urls)$/,
      issuance,
    );
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: 'client', port: CLIENT_PORT }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    const { version, isFormed = false, configuration = {} } = this.options;
    requireRelease(workload, {
      engine: 'etcd',
      version,
      since: [3, 6],
      parts: 3,
      why: 'images are tagged with all three numbers, and options changed their names with 3.6',
      example: '3.6.7',
    });
    if (request.credentials) {
      refuse(
        workload,
        'etcd is given a Secret with passwords',
        'it would not ask for them',
        'Leave credentials out: clients log in with the certificate that connect gives them',
      );
    }
    // Servers read this only when they start without data. In the pod template, a new number of servers would restart
    // all.
    const founding = configMap(workload, {
      members: initialCluster(workload, request),
      state: isFormed ? 'existing' : 'new',
    });
    if (!isFormed) workload.metadata.addAnnotation(FOUNDING_ANNOTATION, 'isFormed');
    else workload.metadata.addAnnotation(JOINING_ANNOTATION, joiningSteps(workload, request));
    const hasOwnFounding = this.hasOwnFounding(workload, request);
    // Without a token, clusters of one name in two namespaces have the same id, and accept each other's servers.
    const token = configuration[TOKEN] ?? `${workload.name}.$(POD_NAMESPACE)`;
    const settings = {
      ...defaults(schemeOf(request)),
      ...(hasOwnFounding ? {} : { [TOKEN]: token }),
      ...(request.tls ? encryption() : {}),
      // The certificate of clients has another name, so they cannot pose as a member.
      ...(request.generatedCertificate && { 'peer-cert-allowed-cn': workload.name }),
      ...configuration,
    };
    const namespace: Variables = hasOwnFounding
      ? {}
      : { POD_NAMESPACE: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAMESPACE) };
    const [initial, state] = ['members', 'state'].map((key) => kplus.EnvValue.fromConfigMap(founding, key));
    const alive = (failureThreshold: number) =>
      kplus.Probe.fromHttpGet('/livez', { port: METRICS_PORT, timeoutSeconds: Duration.seconds(5), failureThreshold });
    const server = addServer(workload, request, {
      name: 'etcd',
      command: ['etcd'],
      args: argumentsOf(settings),
      ports: { client: CLIENT_PORT, peer: PEER_PORT, metrics: METRICS_PORT },
      environment: {
        ...namespace,
        ETCD_INITIAL_CLUSTER: initial,
        ETCD_INITIAL_CLUSTER_STATE: state,
        ...values(goMemory(request)),
        ...(request.generatedCertificate && forAdministrators(request)),
      },
      dataPath: DATA,
      startup: alive(360),
      // A defragmentation blocks this check until it ends: https://github.com/etcd-io/etcd/pull/16858
      liveness: alive(36),
      // Succeeds only while there is a leader.
      readiness: kplus.Probe.fromHttpGet('/readyz', {
        port: METRICS_PORT,
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(5),
      }),
    });
    if (hasOwnFounding) return;
    const variables = { ...namespace, ...values({ FOUNDING_NAME: token }), MEMBERS: initial, STATE: state };
    const data = server.mounts.find(({ path }) => path === DATA)!;
    this.addInitContainers(workload, request, data, variables);
    this.addMemberRemoval(workload, request, data.volume, founding);
  }

  public clientSettings(_workload: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings {
    const host = client.host('client');
    const { certificate, key } = clientFiles(client);
    const ETCDCTL_ENDPOINTS = `${schemeOf(request)}://${host}:${CLIENT_PORT}`;
    return {
      host,
      port: CLIENT_PORT,
      variables: { ETCDCTL_ENDPOINTS, ETCDCTL_CACERT: client.authority, ETCDCTL_CERT: certificate, ETCDCTL_KEY: key },
    };
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, request, script('etcd/backup.sh', { shell_folder: SHELL }), {
      ...values({ ENDPOINT: `${schemeOf(request)}://${workload.name}-client:${CLIENT_PORT}` }),
      ...this.login(workload),
    });
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const variables = values({ MEMBERS: initialCluster(workload, request), SCHEME: schemeOf(request) });
    const text = script('etcd/restore.sh', { shell_folder: SHELL, inbox_port: INBOX_PORT, metrics_port: METRICS_PORT });
    return { ...this.task(workload, request, text, variables), ports: [INBOX_PORT, METRICS_PORT] };
  }

  /** The server exports metrics itself. */
  public addMetrics(_workload: StatefulWorkload, _request: DatabaseRequest): number {
    return METRICS_PORT;
  }

  /** @throws if the user founds the cluster in another way, and wants a restore */
  private hasOwnFounding(workload: StatefulWorkload, { restore }: DatabaseRequest): boolean {
    const own = Object.keys(this.options.configuration ?? {}).find((name) => FOUNDING.test(name));
    if (own === undefined || !restore) return own !== undefined;
    return refuse(
      workload,
      `etcd is to restore a backup, and its configuration has '${own}'`,
      'the restore bootstraps the cluster with the default of this option, so the servers would not find their data',
      'Leave that option out',
    );
  }

  /** Adds the containers in which a server without data waits for a backup, or until it may join. */
  private addInitContainers(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    data: kplus.VolumeMount,
    founding: Variables,
  ): void {
    const {
      copy: { image, command },
      mount,
    } = copyShell(workload, this.options.shellImage);
    const common = { resources: request.resources, securityContext: UNPRIVILEGED };
    workload.addInitContainer({ ...common, name: 'shell', image, command, volumeMounts: [mount] });
    const scheme = schemeOf(request);
    const add = (name: string, text: string, variables: Variables, args?: string[]) =>
      workload.addInitContainer({
        ...common,
        name,
        image: request.image,
        command: [`${SHELL}/sh`, '-c', text, name],
        args,
        envVariables: {
          ...founding,
          POD_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME),
          ...values({ SCHEME: scheme, URL: `${scheme}://$(POD_NAME).${workload.serviceName}:${PEER_PORT}` }),
          ...variables,
        },
        volumeMounts: [data, mount, ...certificates(workload, request, CERTIFICATES)],
      });
    const folders = { shell_folder: SHELL, data_folder: DATA };
    if (request.restore) {
      const receive = script('etcd/receive.sh', { ...folders, inbox_port: INBOX_PORT });
      add('restore', receive, {}, request.tls ? argumentsOf(certificateOptions('')) : undefined);
    }
    const join = script('etcd/join.sh', { ...folders, client_port: CLIENT_PORT, metrics_port: METRICS_PORT });
    add('join', join, { ...clientCertificate(request), ...this.login(workload) });
  }

  /** Adds the container that removes the members beyond `replicas`. */
  private addMemberRemoval(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    data: kplus.Volume,
    founding: kplus.ConfigMap,
  ): void {
    const text = script('etcd/remove-members.sh', {
      shell_folder: SHELL,
      data_folder: '/data',
      members_file: '/configuration/members',
      client_port: CLIENT_PORT,
      metrics_port: METRICS_PORT,
    });
    const list = kplus.Volume.fromConfigMap(workload, 'ConfigurationVolume', founding, { name: 'configuration' });
    const container = workload.addContainer({
      name: 'members',
      image: request.image,
      command: [`${SHELL}/sh`, '-c', text, 'members'],
      envVariables: {
        POD_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME),
        ...values({ SCHEME: schemeOf(request), SERVICE: workload.serviceName }),
        ...clientCertificate(request),
        ...this.login(workload),
      },
      volumeMounts: [
        { path: '/data', volume: data },
        { path: '/configuration', volume: list, readOnly: true },
        copyShell(workload, this.options.shellImage).mount,
        ...certificates(workload, request, CERTIFICATES),
      ],
      resources: SMALL,
      securityContext: UNPRIVILEGED,
    });
    workload._lastContainer = container;
    workload.metadata.addAnnotation(LEAVING_ANNOTATION, 'minority');
    workload.metadata.addAnnotation(APPLIED_LIVE_ANNOTATION, `${founding.name}/members`);
  }

  /** The variables with which etcdctl logs in. */
  private login(workload: StatefulWorkload): Variables {
    const { rootSecretName } = this.options;
    if (rootSecretName === undefined) return {};
    const root =
      (workload.node.tryFindChild('Root') as kplus.ISecret | undefined) ??
      kplus.Secret.fromSecretName(workload, 'Root', rootSecretName);
    return { ...values({ ETCDCTL_USER: 'root' }), ETCDCTL_PASSWORD: root.envValue('password') };
  }

  private task(workload: StatefulWorkload, request: DatabaseRequest, text: string, variables: Variables): DatabaseTask {
    const { copy, mount } = copyShell(workload, this.options.shellImage);
    return {
      prepare: copy,
      command: [`${SHELL}/sh`, '-c', text],
      environment: { ...values({ NAME: workload.name }), ...clientCertificate(request), ...variables },
      mounts: [mount, ...certificates(workload, request, CERTIFICATES)],
    };
  }
}

type Variables = { [name: string]: kplus.EnvValue };

const schemeOf = ({ tls }: DatabaseRequest): string => (tls ? 'https' : 'http');

const clientCertificate = ({ tls }: DatabaseRequest): Variables =>
  tls === undefined
    ? {}
    : values({
        ETCDCTL_CACERT: `${CERTIFICATES}/ca.crt`,
        ETCDCTL_CERT: `${CERTIFICATES}/tls.crt`,
        ETCDCTL_KEY: `${CERTIFICATES}/tls.key`,
      });

/** With these, `kubectl exec POD -- etcdctl` needs no options. */
const forAdministrators = (request: DatabaseRequest): Variables => ({
  ...values({ ETCDCTL_ENDPOINTS: `https://$(POD_HOST):${CLIENT_PORT}` }),
  ...clientCertificate(request),
});

const initialCluster = (workload: StatefulWorkload, request: DatabaseRequest): string =>
  members(
    workload,
    request,
    (host, ordinal) => `${workload.name}-${ordinal}=${schemeOf(request)}://${host}:${PEER_PORT}`,
  ).join();

const joiningSteps = ({ serviceName }: StatefulWorkload, request: DatabaseRequest): string =>
  `etcdctl member add POD --learner --peer-urls=${schemeOf(request)}://POD.${serviceName}:${PEER_PORT}\n` +
  'when POD runs, etcdctl member promote with its id';

const argumentsOf = (options: { [name: string]: string }): string[] =>
  Object.entries(options).map(([name, value]) => `--${name}=${value}`);

function defaults(scheme: string): { [name: string]: string } {
  return {
    'name': '$(POD_NAME)',
    'data-dir': `${DATA}/data`,
    'listen-client-urls': `${scheme}://0.0.0.0:${CLIENT_PORT}`,
    'advertise-client-urls': `${scheme}://$(POD_HOST):${CLIENT_PORT}`,
    'listen-peer-urls': `${scheme}://0.0.0.0:${PEER_PORT}`,
    'initial-advertise-peer-urls': `${scheme}://$(POD_HOST):${PEER_PORT}`,
    'listen-metrics-urls': `http://0.0.0.0:${METRICS_PORT}`,
    // Two servers can be added at once.
    'max-learners': '2',
    // Otherwise the history fills the quota, and etcd refuses all writes.
    'auto-compaction-retention': '1h',
  };
}

/** https://etcd.io/docs/latest/op-guide/security/ */
function encryption(): { [name: string]: string } {
  // Servers would look up the name of a peer by its address, and the addresses of pods have no names.
  return { ...certificateOptions(''), ...certificateOptions('peer-'), 'peer-skip-client-san-verification': 'true' };
}

const certificateOptions = (prefix: string): { [name: string]: string } => ({
  [`${prefix}cert-file`]: `${CERTIFICATES}/tls.crt`,
  [`${prefix}key-file`]: `${CERTIFICATES}/tls.key`,
  [`${prefix}trusted-ca-file`]: `${CERTIFICATES}/ca.crt`,
  [`${prefix}client-cert-auth`]: 'true',
});
