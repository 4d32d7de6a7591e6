/**
 * The parts of a release called `shop`. The files beside this one have the names, labels, folders and variables of
 * Bitnami's charts, which `adopt` reads. Their scripts do only what the bench needs.
 */

type Table<T> = { readonly [name: string]: T };

/** A value, or the `valueFrom` of a variable. A variable that is undefined is left out. */
export type Variables = Table<string | object | undefined>;

export const fromSecret = (name: string, key: string): object => ({ secretKeyRef: { name, key } });
export const fromField = (fieldPath: string): object => ({ fieldRef: { fieldPath } });
export const POD_VARIABLES = {
  MY_POD_NAME: fromField('metadata.name'),
  MY_POD_NAMESPACE: fromField('metadata.namespace'),
};

export const DOMAIN = 'default.svc.cluster.local';
export const EMPTY = { emptyDir: {} };
export const secretVolume = (secretName: string): object => ({ secret: { secretName } });
export const keyVolume = (secretName: string): object => ({ secret: { secretName, defaultMode: 0o400 } });
export const projectedVolume = (name: string): object => ({ projected: { sources: [{ secret: { name } }] } });
export const configVolume = (name: string): object => ({ configMap: { name } });
export const scriptVolume = (name: string): object => ({ configMap: { name, defaultMode: 0o755 } });

export const bash = (script: string): string[] => ['/bin/bash', '-ec', script];
export const exec = (script: string): object => ({ exec: { command: bash(script) } });
export const tcp = (port: string): object => ({ tcpSocket: { port } });
export const lines = (...all: readonly (string | false | undefined)[]): string => `${all.filter(Boolean).join('\n')}\n`;
export const ordinals = (count: number): number[] => [...Array(count).keys()];

/** Mounts of the volume `empty-dir` at /tmp, and at some folders of an image with a read-only root. */
export const scratch = (product: string, ...folders: readonly string[]): Table<string> => ({
  '/tmp': 'empty-dir/tmp-dir',
  ...Object.fromEntries(
    folders.map((each) => [`/opt/bitnami/${product}/${each}`, `empty-dir/app-${each.replace(/\W/g, '')}-dir`]),
  ),
});

const resources = (cpu: number, memory: number): object => ({
  requests: { 'cpu': `${cpu}m`, 'memory': `${memory}Mi`, 'ephemeral-storage': '50Mi' },
  limits: { 'cpu': `${cpu * 1.5}m`, 'memory': `${memory * 1.5}Mi`, 'ephemeral-storage': '2Gi' },
});
const SIZES = {
  nano: resources(100, 128),
  micro: resources(250, 256),
  small: resources(500, 512),
  medium: resources(500, 1024),
};

const USER = { runAsUser: 1001, runAsNonRoot: true };
const RESTRICTED = {
  ...USER,
  runAsGroup: 1001,
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
  seLinuxOptions: {},
  seccompProfile: { type: 'RuntimeDefault' },
};

interface ChartProps {
  /** The label `app.kubernetes.io/version`, which stays when the values name another tag. Old charts lack it. */
  readonly appVersion?: string;
  /** Old charts have no budget, NetworkPolicy or resources, and their containers may write anywhere. */
  readonly isOld?: boolean;
  /** Whether selectors have the label `app.kubernetes.io/part-of`. */
  readonly isPartOf?: boolean;
  /** More labels of all objects and pods. */
  readonly labels?: Table<string>;
  /** @default 'nano' */
  readonly size?: keyof typeof SIZES;
}

interface ContainerProps {
  readonly ports?: Table<number>;
  readonly env?: Variables;
  /** By path: `VOLUME` or `VOLUME/SUBPATH`. */
  readonly mounts?: Table<string>;
  /** The action of the probes. */
  readonly probe?: object;
  /** Any other field of the container. */
  readonly [field: string]: unknown;
}

interface SetProps {
  readonly component?: string;
  readonly serviceName?: string;
  /** @default 1 */
  readonly replicas?: number;
  /** The name of the claim template, if there is one. */
  readonly claim?: string;
  readonly initContainers?: readonly object[];
  readonly containers: readonly object[];
  /** Only those that a container mounts are written. `empty-dir` needs no entry. */
  readonly volumes?: Table<object>;
  readonly annotations?: Table<string>;
  /** More fields of the spec. */
  readonly spec?: object;
}

interface ServiceProps {
  readonly component?: string;
  readonly isHeadless?: boolean;
  readonly selector?: Table<string>;
  readonly annotations?: Table<string>;
}

/** By the name of a port of a Service: its number, and its target. */
export type ServicePorts = Table<readonly [port: number, targetPort?: string | number]>;

export const scraped = (port: number): Table<string> => ({
  'prometheus.io/port': String(port),
  'prometheus.io/scrape': 'true',
});

export class Chart {
  /** The name of most objects, such as `shop-redis`. */
  public readonly fullName: string;

  constructor(
    private readonly name: string,
    private readonly version: string,
    private readonly props: ChartProps = {},
  ) {
    this.fullName = `shop-${name}`;
  }

  public selector(component?: string, isPartOf = this.props.isPartOf): Table<string> {
    return {
      'app.kubernetes.io/instance': 'shop',
      'app.kubernetes.io/name': this.name,
      ...(isPartOf && { 'app.kubernetes.io/part-of': this.name }),
      ...(component && { 'app.kubernetes.io/component': component }),
    };
  }

  public labels(component?: string, isPartOf?: boolean): Table<string> {
    return {
      ...this.selector(component, isPartOf),
      'app.kubernetes.io/managed-by': 'Helm',
      ...(this.props.appVersion && { 'app.kubernetes.io/version': this.props.appVersion }),
      'helm.sh/chart': `${this.name}-${this.version}`,
      ...this.props.labels,
    };
  }

  public object(
    apiVersion: string,
    kind: string,
    name: string,
    fields: object,
    { component, annotations }: ServiceProps = {},
  ): object {
    return {
      apiVersion,
      kind,
      metadata: { name, namespace: 'default', labels: this.labels(component), annotations },
      ...fields,
    };
  }

  public account(): object {
    return this.object('v1', 'ServiceAccount', this.fullName, { automountServiceAccountToken: false });
  }

  public secret(values: Table<string>, name = this.fullName): object {
    return this.object('v1', 'Secret', name, {
      type: 'Opaque',
      data: Object.fromEntries(Object.entries(values).map(([key, value]) => [key, btoa(value)])),
    });
  }

  public configMap(name: string, data: Table<string>): object {
    return this.object('v1', 'ConfigMap', name, { data });
  }

  public claim(name: string): object {
    return this.object('v1', 'PersistentVolumeClaim', name, { spec: CLAIM });
  }

  public service(name: string, ports: ServicePorts, props: ServiceProps = {}): object {
    const spec = {
      type: 'ClusterIP',
      ...(props.isHeadless && { clusterIP: 'None', publishNotReadyAddresses: true }),
      selector: props.selector ?? this.selector(props.component),
      ports: Object.entries(ports).map(([portName, [port, targetPort]]) => ({ name: portName, port, targetPort })),
    };
    return this.object('v1', 'Service', name, { spec }, props);
  }

  /** Nothing in an old chart. */
  public budget(name: string, component?: string, matchLabels = this.selector(component)): object[] {
    return this.props.isOld
      ? []
      : [
          this.object('policy/v1', 'PodDisruptionBudget', name, {
            spec: { maxUnavailable: 1, selector: { matchLabels } },
          }),
        ];
  }

  /** Nothing in an old chart. */
  public policy(
    name: string,
    matchLabels: Table<string>,
    ports: readonly number[],
    ...moreRules: readonly object[]
  ): object[] {
    const ingress = [{ ports: ports.map((port) => ({ port })) }, ...moreRules];
    const spec = { podSelector: { matchLabels }, policyTypes: ['Ingress', 'Egress'], egress: [{}], ingress };
    return this.props.isOld ? [] : [this.object('networking.k8s.io/v1', 'NetworkPolicy', name, { spec })];
  }

  /** @param image below docker.io, such as `bitnami/redis:8.2.1` */
  public container(
    name: string,
    image: string,
    { ports = {}, env = {}, mounts = {}, probe, ...fields }: ContainerProps,
  ): object {
    return {
      name,
      image: `docker.io/${image}`,
      imagePullPolicy: 'IfNotPresent',
      ...(this.props.isOld
        ? { securityContext: USER }
        : { securityContext: RESTRICTED, resources: SIZES[this.props.size ?? 'nano'] }),
      ports: Object.entries(ports).map(([portName, containerPort]) => ({ name: portName, containerPort })),
      env: Object.entries(env)
        .filter(([, value]) => value !== undefined)
        .map(([variable, value]) => ({ name: variable, [typeof value === 'string' ? 'value' : 'valueFrom']: value })),
      volumeMounts: Object.entries(mounts).map(([mountPath, volume]) => ({
        name: volume.split('/')[0],
        mountPath,
        subPath: volume.split('/')[1],
      })),
      // The bench shares its processors, so a server may take minutes to start.
      ...(probe && {
        readinessProbe: { ...probe, periodSeconds: 3, timeoutSeconds: 60 },
        livenessProbe: { ...probe, initialDelaySeconds: 600, timeoutSeconds: 60 },
      }),
      ...fields,
    };
  }

  public set(name: string, props: SetProps, kind = 'StatefulSet'): object {
    const {
      component,
      serviceName,
      replicas = 1,
      claim,
      initContainers,
      containers,
      volumes,
      annotations,
      spec,
    } = props;
    const selector = { matchLabels: this.selector(component) };
    const mounted = [...(initContainers ?? []), ...containers].flatMap(({ volumeMounts }: any) =>
      volumeMounts.map((each: any) => each.name),
    );
    const apart = {
      weight: 1,
      podAffinityTerm: {
        labelSelector: { matchLabels: this.selector(component, false) },
        topologyKey: 'kubernetes.io/hostname',
      },
    };
    const pod = {
      serviceAccountName: this.fullName,
      automountServiceAccountToken: this.props.isOld ? undefined : false,
      // Templates leave fields without a value.
      affinity: { podAffinity: null, podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [apart] } },
      securityContext: { fsGroup: 1001, ...(!this.props.isOld && { fsGroupChangePolicy: 'Always', sysctls: [] }) },
      initContainers: initContainers ?? null,
      containers,
      volumes: Object.entries({ 'empty-dir': EMPTY, ...volumes })
        .filter(([volume]) => mounted.includes(volume))
        .map(([volume, source]) => ({ name: volume, ...source })),
    };
    return this.object(
      'apps/v1',
      kind,
      name,
      {
        spec: {
          replicas,
          serviceName,
          [kind === 'StatefulSet' ? 'updateStrategy' : 'strategy']: { type: 'RollingUpdate' },
          selector,
          template: { metadata: { labels: this.labels(component), annotations }, spec: pod },
          volumeClaimTemplates: claim && [
            { metadata: { name: claim, labels: this.props.isPartOf ? selector.matchLabels : undefined }, spec: CLAIM },
          ],
          ...spec,
        },
      },
      { component },
    );
  }
}

const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '8Gi' } } };

/** The annotation by which a chart restarts its pods after a change of a ConfigMap. */
export const CHECKSUM = { 'checksum/configuration': '0'.repeat(64) };
export const PARALLEL = { podManagementPolicy: 'Parallel' };
