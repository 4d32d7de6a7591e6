/** Advice about a field of a manifest, for the author of a construct, who has a property instead. */
import { databaseOf } from './database';
import type { Pods } from './pods';
import type { Diagnostic } from '../manifest/diagnostic';
import { isFromConstruct, podLabels, podSpec } from '../manifest/workloads';
import { linear } from '../manifest/linear';

type Written = Pick<Pods, 'manifest'>;

/** `database` is a StatefulDatabase, `workload` a StatefulWorkload, and `plus` any workload of cdk8s-plus. */
export type Author = 'database' | 'workload' | 'plus';

/** The selectors of cdk8s-plus have this label, and the selectors of a StatefulWorkload never do. */
const PATH_LABEL = 'cdk8s.io/metadata.addr';

/** Undefined for other manifests, and for the manifests of a database of an earlier release. */
export function authorOf(set: Written): Author | undefined {
  const database = databaseOf(set);
  if (database !== undefined) return database.properties === undefined ? undefined : 'database';
  const { kind, raw } = set.manifest;
  if (!isFromConstruct(podSpec(raw))) return undefined;
  return kind === 'StatefulSet' && !(PATH_LABEL in podLabels(raw)) ? 'workload' : 'plus';
}

export const isOwnConstruct = (set: Written): boolean => databaseOf(set) !== undefined || authorOf(set) === 'workload';

export interface Translation {
  readonly authors: readonly Author[];
  readonly field: RegExp;
  readonly code: string | ((...groups: string[]) => string);
}

const row = (authors: readonly Author[], field: RegExp, code: Translation['code']): Translation => ({
  authors,
  field,
  code,
});

const OWN: readonly Author[] = ['database', 'workload'];
const WORKLOAD: readonly Author[] = ['workload'];
/** Their authors write the containers. */
const PODS: readonly Author[] = ['workload', 'plus'];
const ALL: readonly Author[] = ['database', ...PODS];

const quoted = (text: string): string => `'${text.replace(/^"(.*)"$/, '$1').replace(/['\\]/g, '\\$&')}'`;

const variable = (name: string, value: string): string =>
  `envVariables: { ${/^[A-Za-z_]\w*$/.test(name) ? name : quoted(name)}: ${value} }`;

const secretKey = (name: string, key: string): string =>
  `Secret.fromSecretName(chart, ${quoted(`${name}-${key}`)}, ${quoted(name)}).envValue(${quoted(key)})`;

const probe = (field: string, call: string): string => `${field}: Probe.${call}`;

/** `claim` stands for the result of `addClaim`. */
const mounts = (list: string): string =>
  [...list.matchAll(/mountPath: ([^,}]+)(?:, subPath: ([^,}]+))?/g)]
    .map(
      ([, path, below]) => `container.mount(${quoted(path)}, claim${below ? `, { subPath: ${quoted(below)} }` : ''})`,
    )
    .join('; ');

const addClaim = (name: string): string =>
  `const claim = workload.addClaim(${quoted(name)}, { storage: Size.gibibytes(10) })`;

const BUDGET = 'write disruptionBudget: DisruptionBudget.maxUnavailable(PercentOrAbsolute.absolute($1))';
const PUBLISHED = 'service: GoverningService.create({ publishNotReadyAddresses: true })';

/** A test compiles the code of each row in a program. Earlier rows go first. */
export const TRANSLATIONS: readonly Translation[] = [
  row(OWN, /write (whenScaled|whenDeleted): Retain/g, 'write $1: ClaimRetention.RETAIN'),
  row(
    ['database'],
    /write a PodDisruptionBudget with .*|write maxUnavailable: 1.*/g,
    'leave disruptionBudget out of the StatefulDatabase',
  ),
  row(WORKLOAD, /write a PodDisruptionBudget with maxUnavailable: (\d+).*/g, BUDGET),
  row(WORKLOAD, /write maxUnavailable: (1).*|^add \{apiVersion: policy\/v1, .*/g, BUDGET.replace('$1', '1')),
  row(OWN, /(?:add a|limit the|change the) PodDisruptionBudget (?:with|to) maxUnavailable: (1)/g, BUDGET),
  row(OWN, linear(/write affinity: \{podAntiAffinity: \{required.*\}/g), 'write antiAffinity: AntiAffinity.REQUIRED'),
  row(OWN, linear(/write podAntiAffinity with required.*hostname/g), 'write antiAffinity: AntiAffinity.REQUIRED'),
  row(OWN, linear(/write affinity: \{podAntiAffinity: \{preferred.*\}/g), 'write antiAffinity: AntiAffinity.PREFERRED'),
  row(
    OWN,
    linear(/write topologySpreadConstraints: \[\{maxSkew.*\]/g),
    'write topologySpreadConstraints: [{ topology: Topology.HOSTNAME }]',
  ),
  row(OWN, /write whenUnsatisfiable: ScheduleAnyway/g, 'write whenUnsatisfiable: WhenUnsatisfiable.SCHEDULE_ANYWAY'),
  row(OWN, /write podManagementPolicy: Parallel/g, 'write podManagementPolicy: PodManagementPolicy.PARALLEL'),
  // Where this advice ends its sentence, it belongs to a limit, whose words users have in snapshots.
  row(
    OWN,
    /write podManagementPolicy: OrderedReady(?=.)/g,
    'write podManagementPolicy: PodManagementPolicy.ORDERED_READY',
  ),
  row(OWN, /write partition: (\d+)/g, 'write updateStrategy: UpdateStrategy.rollingUpdate({ partition: $1 })'),
  row(
    OWN,
    linear(
      /write updateStrategy: (?:\{type: RollingUpdate.*\}|RollingUpdate)|use the updateStrategy RollingUpdate, without maxUnavailable/g,
    ),
    'write updateStrategy: UpdateStrategy.rollingUpdate()',
  ),
  row(WORKLOAD, /publishNotReadyAddresses: true in (?:its Service|the Service [\w-]+)/g, PUBLISHED),
  row(WORKLOAD, /write serviceName: ([\w-]+)$/g, "write service: GoverningService.existing('$1')"),
  row(PODS, /write serviceAccountName: ([\w.-]*\w)/g, (name) => {
    return `write serviceAccount: ServiceAccount.fromServiceAccountName(chart, 'account', ${quoted(name)})`;
  }),
  row(WORKLOAD, linear(/write annotations: \{(\S+): ([^}]+)\} in the StatefulSet/g), (key, value) => {
    return `write metadata: { annotations: { ${quoted(key)}: ${quoted(value)} } }`;
  }),
  row(WORKLOAD, /write ordinals\.start: 0/g, 'write ordinalsStart: 0'),
  row(OWN, /write storageClassName: ([\w.-]*\w)/g, "write storageClassName: '$1'"),
  row(ALL, /write terminationGracePeriodSeconds: (\d+)/g, 'write terminationGracePeriod: Duration.seconds($1)'),
  row(ALL, /write resources\.limits\.memory: (\d+)Mi/g, 'write resources: { memory: { limit: Size.mebibytes($1) } }'),
  row(
    ALL,
    /resources: \{requests: \{cpu: 500m, memory: 1Gi\}, limits: \{memory: 1Gi\}\}/g,
    'resources: { cpu: { request: Cpu.millis(500) }, memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) } }',
  ),
  row(ALL, /write runAsUser: (\d+)/g, 'write user: $1 in securityContext'),
  row(
    ALL,
    /securityContext: \{fsGroup: (\d+)\}(?: in the pod template| of the pod)?/g,
    'fsGroup: $1 in securityContext',
  ),
  row(
    ALL,
    /write securityContext: \{fsGroupChangePolicy.*/g,
    'write fsGroupChangePolicy: FsGroupChangePolicy.ON_ROOT_MISMATCH in securityContext',
  ),
  row(PODS, /write runAsNonRoot: false/g, 'write ensureNonRoot: false'),
  row(
    WORKLOAD,
    linear(/write securityContext: \{runAsNonRoot: true.* in each of its containers/g),
    'write ensureNonRoot: true in securityContext, with a user with which the image works',
  ),
  row(PODS, /write dnsPolicy: ClusterFirst(WithHostNet)?/g, (onNode) => {
    return `write dns: { policy: DnsPolicy.CLUSTER_FIRST${onNode ? '_WITH_HOST_NET' : ''} }`;
  }),
  row(
    PODS,
    /write annotations: \{(\S+): "true"\} in the pod template/g,
    "write podMetadata: { annotations: { '$1': 'true' } }",
  ),
  row(PODS, linear(/write nodeSelector: \{(\S+): ([^}]+)\}/g), (key, value) => {
    return `write workload.scheduling.attract(Node.labeled(NodeLabelQuery.is(${quoted(key)}, ${quoted(value)})))`;
  }),
  row(PODS, /(write|such as) image: ([^\s';,]+)/g, (words, image) => `${words} image: ${quoted(image)}`),
  row(PODS, /(readiness|liveness)Probe: \{tcpSocket: \{port: (\d+)\}\}/g, probe('$1', 'fromTcpSocket({ port: $2 })')),
  row(
    PODS,
    /(readiness|liveness)Probe: \{httpGet: \{path: (\S+), port: (\d+)\}\}/g,
    probe('$1', "fromHttpGet('$2', { port: $3 })"),
  ),
  row(
    PODS,
    /write a startupProbe with the same check, periodSeconds: 10 and failureThreshold: 360/g,
    'write the same check as startup, with periodSeconds: Duration.seconds(10), failureThreshold: 360',
  ),
  row(PODS, /write timeoutSeconds: (\d+)/g, 'write timeoutSeconds: Duration.seconds($1)'),
  row(PODS, /write defaultMode: 0(\d+)/g, 'write defaultMode: 0o$1'),
  row(PODS, linear(/env: \[\{name: ([^,]+), value: ("[^"]*"|[^}]+)\}\]/g), (name, value) =>
    variable(name, `EnvValue.fromValue(${quoted(value)})`),
  ),
  row(
    PODS,
    linear(/env: \[\{name: (\S+), valueFrom: \{secretKeyRef: \{name: (\S+), key: ([^}]+)\}\}\}\]/g),
    (name, of, key) => variable(name, secretKey(of, key)),
  ),
  row(PODS, /env: \[\{name: (\S+), valueFrom: \{fieldRef: \{fieldPath: metadata\.name\}\}\}\]/g, (name) =>
    variable(name, 'EnvValue.fromFieldRef(EnvFieldPaths.POD_NAME)'),
  ),
  row(
    PODS,
    /env: \[\{name: (\S+), valueFrom: \{fieldRef: \{fieldPath: "metadata\.labels\[(\S+)\]"\}\}\}\]/g,
    (name, key) => variable(name, `EnvValue.fromFieldRef(EnvFieldPaths.POD_LABEL, { key: ${key} })`),
  ),
  row(
    PODS,
    linear(/\{name: (\S+), valueFrom: \{secretKeyRef: \{name: (\S+), key: ([^}]+)\}\}\} among env/g),
    (name, of, key) => variable(name, secretKey(of, key)),
  ),
  row(PODS, linear(/write valueFrom: \{secretKeyRef: \{name: (\S+), key: ([^}]+)\}\}/g), (of, key) => {
    return `write ${secretKey(of, key)} as its value`;
  }),
  row(PODS, linear(/write volumes: \[\{name: shm, .*mountPath: ([^}]+)\}\]/g), (path) => {
    const volume = "Volume.fromEmptyDir(chart, 'shm', 'shm', { medium: EmptyDirMedium.MEMORY })";
    return `write container.mount(${quoted(path)}, ${volume})`;
  }),
  row(
    WORKLOAD,
    linear(
      /(?:write volumeClaimTemplates: \[|add )\{metadata: \{name: ([^}]+)\}.*?10Gi\}+(?:\]| to volumeClaimTemplates)/g,
    ),
    (name) => `write ${addClaim(name)}`,
  ),
  row(WORKLOAD, linear(/volumeMounts: \[(.*?)\]/g), mounts),
  row(WORKLOAD, linear(/(?:add|write) (\{name: \S+, mountPath: .*?\}) (?:to|among) volumeMounts/g), (list) => {
    return `write ${mounts(list)}`;
  }),
];

/** The same text for the manifests that no construct has made. */
export function inConstructWords(set: Written, advice: string): string {
  const author = authorOf(set);
  return author === undefined ? advice : translated(author, advice);
}

export const forAuthor = (set: Written, found: Diagnostic): Diagnostic =>
  found.advice === undefined ? found : { ...found, advice: inConstructWords(set, found.advice) };

export const translated = (author: Author, advice: string): string =>
  TRANSLATIONS.filter(({ authors }) => authors.includes(author)).reduce(
    (text, { field, code }) =>
      typeof code === 'string' ? text.replace(field, code) : text.replace(field, (_, ...groups) => code(...groups)),
    advice,
  );
