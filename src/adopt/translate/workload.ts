/** Writes any StatefulSet as a StatefulWorkload that synthesizes to the same spec, with its Services and its budget. */
import { containerProps, distinctPorts, type ExistingObject, mountOptions, volumeCode } from './container';
import {
  antiAffinity,
  claimOptions,
  disruptionBudget,
  enumMember,
  placement,
  seccompProfile,
  seconds,
  tolerations,
  updateStrategy,
  withOwnAntiAffinity,
} from './properties';
import { typed } from '../../manifest/api/typed';
import type { Container, PodSpec, StringMap, VolumeDevice, VolumeMount } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, labelsOf, metadataOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { containersInStartOrder, podLabels, podSpec, setSpec } from '../../manifest/workloads';
import { isLiteralSecret } from '../../prove/rules/literal-secret';
import { call, CHART, Code, create, method, name, type Props, type Statement, unlessEmpty } from '../program/code';
import { patchesBetween, patchStatement, portNumber } from '../program/patches';
import { identifier } from '../program/typescript';
import { containerPorts, selectorLabels, serviceSpec } from '../release/fields';
import { selectsPodsOf } from '../release/labels';
import { withoutOwner } from '../release/owner';
import type { Release } from '../release/release';

/** Synthesizes the statements. @throws the errors of the constructs */
export type Synthesize = (statements: readonly Statement[]) => JsonObject[];

export interface ProgramPart {
  readonly statements: readonly Statement[];
  /** The Services and budgets of the input that the program has, too. */
  readonly taken: readonly WrittenObject[];
}

const KEYWORDS = (
  'app,kplus,scope,id,arguments,await,break,case,catch,class,const,continue,debugger,default,delete,' +
  'do,else,enum,eval,export,extends,false,finally,for,function,if,implements,import,in,instanceof,interface,let,new,' +
  'null,package,private,protected,public,return,static,super,switch,this,throw,true,try,typeof,undefined,var,void,' +
  'while,with,yield'
).split(',');

export function findBudget(set: JsonObject, objects: readonly WrittenObject[]): WrittenObject | undefined {
  const { selector } = setSpec(set);
  const budgets = objects.filter(({ kind, raw }) => kind === 'PodDisruptionBudget' && disruptionBudget(raw));
  return budgets.find(({ raw }) => same(typed(raw, 'PodDisruptionBudget').spec?.selector, selector));
}

/** @param added new objects that the pods need */
export function translateWorkloads(
  wantedSets: readonly JsonObject[],
  { objects, namespace }: Release,
  added: readonly JsonObject[],
  synthesize: Synthesize,
): ProgramPart & { readonly constants: readonly string[] } {
  const sets = wantedSets.map((set) => withToken(set, objects));
  const writer = new Writer(objects, namespace, added);
  const constants = sets.map((set) => writer.addSet(set));
  const services = objects.filter(
    (object) => !writer.taken.includes(object) && sets.some((set) => selectsPodsOf(object, set)),
  );
  const statements = [
    ...writer.statements,
    ...[...services.map(({ raw }) => raw), ...writer.undeclared()].map(apiObject),
  ];
  const synthesized = synthesize(statements);
  const patches = sets.flatMap((set, index) =>
    patchStatement(
      call('ApiObject.of', name(constants[index])),
      patchesBetween(
        synthesized.find((object) => object.kind === 'StatefulSet' && objectName(object) === objectName(set))!,
        set,
      ),
      'Fields that have no property, or that the construct would write in another way.',
    ),
  );
  return { statements: [...statements, ...patches], taken: [...writer.taken, ...services], constants };
}

/** @param known the labels that the construct writes itself */
const metadataProps = (raw: JsonObject, known: StringMap = {}): Props => ({
  labels: unlessEmpty(extraLabels(withoutOwner(labelsOf(raw)), known)),
  annotations: unlessEmpty(withoutOwner(annotationsOf(raw))),
});

export const extraLabels = (labels: StringMap, known: StringMap): StringMap =>
  Object.fromEntries(Object.entries(labels).filter(([key, value]) => known[key] !== value));

/** Whether the construct would write this Service as the governing one of the set. */
function isUsualService(service: JsonObject, set: JsonObject): boolean {
  const { publishNotReadyAddresses: _publish, ports: servicePorts = [], ...spec } = serviceSpec(service);
  const selector = selectorLabels(set);
  if (!same(spec, { clusterIP: 'None', selector }) || unlessEmpty(metadataProps(service, selector))) return false;
  if (servicePorts.some(({ appProtocol }) => appProtocol !== undefined)) return false;
  const distinct = distinctPorts(podSpec(set));
  const ports = containerPorts(podSpec(set)).filter((port) => distinct.includes(port));
  const declared = ports.map((port) => ({
    name: port.name,
    port: port.containerPort,
    target: port.containerPort,
    protocol: port.protocol,
  }));
  const served = servicePorts.map((port) => ({
    name: port.name,
    port: port.port,
    target: portNumber({ ports }, port.targetPort ?? port.port),
    protocol: port.protocol,
  }));
  return same(declared, served);
}

/** The method of StatefulWorkload that adds a container. */
function addMethod(container: Container, pod: PodSpec): string {
  if (pod.containers.includes(container)) return 'addContainer';
  return container.restartPolicy === 'Always' ? 'addSidecar' : 'addInitContainer';
}

/** Without a budget in the input, the construct must not add its own for several replicas. */
function budgetCode(budget: WrittenObject | undefined, replicas = 2): Code | undefined {
  if (budget) return disruptionBudget(budget.raw);
  return replicas > 1 ? call('DisruptionBudget.none') : undefined;
}

export const apiObject = (raw: JsonObject): Statement => ({
  code: create('ApiObject', CHART, `${objectName(raw)}-${String(raw.kind).toLowerCase()}`, {
    ...raw,
    metadata: { name: objectName(raw), ...metadataProps(raw) },
  }),
});

function blocksDrains(budget: JsonObject | undefined, replicas: number | undefined): boolean {
  const { maxUnavailable, minAvailable } = typed(budget, 'PodDisruptionBudget').spec ?? {};
  const count =
    typeof minAvailable === 'string'
      ? Math.ceil((Number.parseInt(minAvailable, 10) * (replicas ?? 100)) / 100)
      : Number(minAvailable ?? NaN);
  return replicas !== 0 && (maxUnavailable === 0 || maxUnavailable === '0%' || count >= (replicas ?? 100));
}

/** A pod that does not say whether it gets a token leaves that to its service account. */
function withToken(set: JsonObject, objects: readonly WrittenObject[]): JsonObject {
  const spec = setSpec(set);
  const pod = podSpec(set);
  const serviceAccount = objects.find(
    ({ kind, name: own }) => kind === 'ServiceAccount' && own === (pod.serviceAccountName ?? 'default'),
  );
  if (serviceAccount === undefined) return set;
  const automountServiceAccountToken =
    pod.automountServiceAccountToken ??
    typed(serviceAccount.raw, 'ServiceAccount').automountServiceAccountToken ??
    true;
  return {
    ...set,
    spec: { ...spec, template: { ...spec.template, spec: { ...pod, automountServiceAccountToken } } },
  };
}

class Writer {
  public readonly statements: Statement[] = [];
  public readonly taken: WrittenObject[] = [];
  private readonly constants = new Set(KEYWORDS);
  private readonly declared = new Map<string, Code>();

  constructor(
    private readonly objects: readonly WrittenObject[],
    private readonly namespace: string,
    private readonly added: readonly JsonObject[],
  ) {}

  /** The new objects that no container has asked for. */
  public undeclared(): JsonObject[] {
    return this.added.filter((object) => !this.declared.has(`${object.kind} ${objectName(object)}`));
  }

  /** @returns the constant of the workload */
  public addSet(set: JsonObject): string {
    const id = objectName(set);
    const spec = setSpec(set);
    const pod = podSpec(set);
    const workload = this.declare(id, 'set', create('StatefulWorkload', CHART, id, this.props(set)));
    const volumes = new Map<string, string>();
    const containers = containersInStartOrder(pod);
    const mounted = new Set(
      containers.flatMap((container) =>
        [...(container.volumeMounts ?? []), ...(container.volumeDevices ?? [])].map((mount) => mount.name),
      ),
    );
    for (const template of (spec.volumeClaimTemplates ?? []).filter((claim) => mounted.has(objectName(claim)))) {
      volumes.set(
        objectName(template),
        this.declare(
          objectName(template),
          'claim',
          call(`${workload}.addClaim`, objectName(template), claimOptions(template)),
        ),
      );
    }
    const others = (pod.volumes ?? []).filter((volume) => mounted.has(volume.name) && !volumes.has(volume.name));
    for (const volume of others) {
      const own = volume.name;
      volumes.set(own, this.declare(own, 'volume', volumeCode(volume, `${id}-${own}-volume`, this.existing)));
    }
    for (const container of containers) {
      this.addContainer(
        call(`${workload}.${addMethod(container, pod)}`, containerProps(container, pod, this.existing)),
        container,
        volumes,
      );
    }
    this.statements.push(...tolerations(workload, pod));
    const variables = containers.flatMap(({ env = [] }) => env);
    if (variables.some((variable) => isLiteralSecret(variable.name, variable.value ?? ''))) {
      this.statements.push({
        code: call(
          `${workload}.accept`,
          'hygiene/literal-secret',
          'taken over from the old manifest: move it to a Secret',
        ),
      });
    }
    if (blocksDrains(findBudget(set, this.objects)?.raw, spec.replicas)) {
      this.statements.push({
        code: call(
          `${workload}.accept`,
          'hygiene/disruption-budget',
          'taken over from the old manifest: it blocks every drain',
        ),
      });
    }
    return workload;
  }

  private addContainer(code: Code, container: Container, volumes: ReadonlyMap<string, string>): void {
    const volume = (use: VolumeMount | VolumeDevice): Code => name(volumes.get(use.name)!);
    const mounts = container.volumeMounts?.filter((mount) => volumes.has(mount.name)) ?? [];
    const devices = container.volumeDevices?.filter((device) => volumes.has(device.name)) ?? [];
    const owner = mounts.length + devices.length > 1 ? name(this.declare(container.name, 'container', code)) : code;
    const uses = [
      ...mounts.map((mount) => method(owner, 'mount', mount.mountPath, volume(mount), mountOptions(mount))),
      ...devices.map((device) => method(volume(device), 'attachTo', owner, device.devicePath)),
    ];
    this.statements.push(...(uses.length === 0 ? [code] : uses).map((each) => ({ code: each })));
  }

  private props(set: JsonObject): Props {
    const id = objectName(set);
    const spec = setSpec(set);
    const pod = podSpec(set);
    const selector = spec.selector?.matchLabels ?? podLabels(set);
    const context = pod.securityContext ?? {};
    const budget = findBudget(
      set,
      this.objects.filter((object) => !this.taken.includes(object)),
    );
    if (budget) this.taken.push(budget);
    const retention = spec.persistentVolumeClaimRetentionPolicy;
    const replicas = spec.replicas;
    return {
      replicas,
      matchLabels: selector,
      metadata: unlessEmpty(metadataProps(set, selector)),
      podMetadata: unlessEmpty({
        labels: unlessEmpty(extraLabels(podLabels(set), selector)),
        annotations: metadataOf(spec.template).annotations,
      }),
      service: this.service(set),
      podManagementPolicy: enumMember('kplus.PodManagementPolicy', spec.podManagementPolicy),
      updateStrategy: updateStrategy(spec),
      minReady: seconds(spec.minReadySeconds),
      revisionHistoryLimit: spec.revisionHistoryLimit,
      ordinalsStart: spec.ordinals?.start,
      persistentVolumeClaimRetentionPolicy: retention && {
        whenDeleted: enumMember('ClaimRetention', retention.whenDeleted),
        whenScaled: enumMember('ClaimRetention', retention.whenScaled),
      },
      disruptionBudget: budgetCode(budget, replicas),
      antiAffinity: antiAffinity(spec, withOwnAntiAffinity(spec, pod, this.namespace)) ?? name('AntiAffinity.NONE'),
      ...placement(spec, pod, id),
      automountServiceAccountToken: pod.automountServiceAccountToken !== false || undefined,
      enableServiceLinks: pod.enableServiceLinks === undefined || undefined,
      terminationGracePeriod: seconds(pod.terminationGracePeriodSeconds),
      hostNetwork: pod.hostNetwork,
      shareProcessNamespace: pod.shareProcessNamespace,
      schedulerName: pod.schedulerName,
      runtimeClassName: pod.runtimeClassName,
      securityContext: unlessEmpty({
        ensureNonRoot: context.runAsNonRoot === true ? undefined : false,
        user: context.runAsUser,
        group: context.runAsGroup,
        fsGroup: context.fsGroup,
        fsGroupChangePolicy: context.fsGroupChangePolicy ? undefined : name('kplus.FsGroupChangePolicy.ALWAYS'),
        sysctls: context.sysctls,
      }),
      seccompProfile: seccompProfile(context),
      supplementalGroups: context.supplementalGroups,
    };
  }

  /** The construct creates the governing Service if it would be the same. Otherwise it is an object of its own. */
  private service(set: JsonObject): Code {
    const serviceName = setSpec(set).serviceName ?? '';
    if (serviceName === '') return call('GoverningService.none');
    const service = this.objects.find(
      (object) => object.name === serviceName && selectsPodsOf(object, set) && !this.taken.includes(object),
    );
    if (service === undefined || !isUsualService(service.raw, set)) {
      return call('GoverningService.existing', serviceName);
    }
    this.taken.push(service);
    return call('GoverningService.create', {
      name: serviceName,
      publishNotReadyAddresses: serviceSpec(service.raw).publishNotReadyAddresses ? undefined : false,
    });
  }

  private readonly existing: ExistingObject = (kind, own) => {
    const key = `${kind} ${own}`;
    const id = `${own}-${kind.toLowerCase()}`;
    const added = this.added.find((object) => `${object.kind} ${objectName(object)}` === key);
    const code = added
      ? create(`kplus.${kind}`, CHART, id, {
          metadata: { name: own, ...metadataProps(added) },
          data: typed(added, 'ConfigMap').data,
        })
      : call(`kplus.${kind}.from${kind}Name`, CHART, id, own);
    if (!this.declared.has(key)) {
      const words = `${own}-${kind}`.replace(/-?(secret|config)-(?:Secret|ConfigMap)$/, '-$1');
      this.declared.set(key, name(this.declare(words, '', code)));
    }
    return this.declared.get(key)!;
  };

  /** @param suffix tells the constant from another of the same name */
  private declare(words: string, suffix: string, code: Code): string {
    let constant = identifier(words);
    for (let count = 1; this.constants.has(constant); count += 1) {
      constant = identifier(`${words}-${suffix}${count > 1 ? count : ''}`);
    }
    this.constants.add(constant);
    this.statements.push({ constant, code });
    return constant;
  }
}
