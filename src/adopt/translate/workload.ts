/** Writes any StatefulSet as a StatefulWorkload that synthesizes to the same spec, with its Services and its budget. */
import { containerProps, distinctPorts, type Existing, mountOptions, volumeCode } from './container';
import {
  antiAffinity,
  claimOptions,
  disruptionBudget,
  member,
  placement,
  seccompProfile,
  seconds,
  tolerations,
  updateStrategy,
  withOwnAntiAffinity,
} from './properties';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { serviceSelects } from '../../manifest/selector';
import { list, numberIf, object, objectIf, podOf, same, text, textIf } from '../../manifest/values';
import { isLiteralSecret } from '../../prove/rules/literal-secret';
import {
  call,
  CHART,
  type Code,
  create,
  method,
  name,
  type Props,
  type Statement,
  unlessEmpty,
  type Value,
} from '../program/code';
import { patchesBetween, patchStatement, portNumber } from '../program/patches';
import { identifier } from '../program/typescript';
import { podLabelsOf } from '../release/labels';
import { withoutOwner } from '../release/owner';
import type { Release } from '../release/release';

/** Synthesizes the statements. @throws the errors of the constructs */
export type Synthesize = (statements: readonly Statement[]) => JsonObject[];

export interface Written {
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

export const nameOf = (raw: JsonObject): string => text(object(raw, 'metadata'), 'name');

export const selectsPodsOf = (service: WrittenObject, set: JsonObject): boolean =>
  service.kind === 'Service' &&
  service.apiVersion === 'v1' &&
  serviceSelects(objectIf(object(service.raw, 'spec'), 'selector') as { [key: string]: string }, podLabelsOf(set));

export const budgetOf = (set: JsonObject, objects: readonly WrittenObject[]): WrittenObject | undefined =>
  objects.find(
    ({ kind, raw }) =>
      kind === 'PodDisruptionBudget' &&
      same(object(raw, 'spec').selector, object(set, 'spec').selector) &&
      disruptionBudget(raw),
  );

/** @param added new objects that the pods need */
export function workloads(
  written: readonly JsonObject[],
  { objects, namespace }: Release,
  added: readonly JsonObject[],
  synthesize: Synthesize,
): Written & { readonly constants: readonly string[] } {
  const sets = written.map((set) => withToken(set, objects));
  const writer = new Writer(objects, namespace, added);
  const constants = sets.map((set) => writer.addSet(set));
  const services = objects.filter(
    (each) => !writer.taken.includes(each) && sets.some((set) => selectsPodsOf(each, set)),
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
        synthesized.find((each) => each.kind === 'StatefulSet' && nameOf(each) === nameOf(set))!,
        set,
      ),
      'Fields that have no property, or that the construct would write in another way.',
    ),
  );
  return { statements: [...statements, ...patches], taken: [...writer.taken, ...services], constants };
}

const metadataProps = (raw: JsonObject, known: JsonObject = {}): Props => {
  const [labels, annotations] = ['labels', 'annotations'].map((field) =>
    withoutOwner(object(object(raw, 'metadata'), field)),
  );
  return { labels: unlessEmpty(beyond(labels, known)), annotations: unlessEmpty(annotations) as Value };
};

const beyond = (labels: JsonObject, known: JsonObject): Props =>
  Object.fromEntries(Object.entries(labels).filter(([key, value]) => known[key] !== value)) as Props;

export const apiObject = (raw: JsonObject): Statement => ({
  code: create('ApiObject', CHART, `${nameOf(raw)}-${text(raw, 'kind').toLowerCase()}`, {
    ...(raw as Props),
    metadata: { name: nameOf(raw), ...metadataProps(raw) },
  }),
});

function blocksDrains(budget: JsonObject | undefined, replicas: number | undefined): boolean {
  const { maxUnavailable, minAvailable } = object(budget ?? {}, 'spec');
  const count =
    typeof minAvailable === 'string'
      ? Math.ceil((Number.parseInt(minAvailable, 10) * (replicas ?? 100)) / 100)
      : Number(minAvailable ?? NaN);
  return replicas !== 0 && (maxUnavailable === 0 || maxUnavailable === '0%' || count >= (replicas ?? 100));
}

/** A pod that does not say whether it gets a token leaves that to its service account. */
function withToken(set: JsonObject, objects: readonly WrittenObject[]): JsonObject {
  const [spec, pod] = [object(set, 'spec'), podOf(set)];
  const account = objects.find(
    ({ kind, name: own }) => kind === 'ServiceAccount' && own === (pod.serviceAccountName ?? 'default'),
  );
  if (account === undefined) return set;
  const automountServiceAccountToken =
    pod.automountServiceAccountToken ?? account.raw.automountServiceAccountToken ?? true;
  return {
    ...set,
    spec: { ...spec, template: { ...object(spec, 'template'), spec: { ...pod, automountServiceAccountToken } } },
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
    return this.added.filter((each) => !this.declared.has(`${each.kind} ${nameOf(each)}`));
  }

  /** @returns the constant of the workload */
  public addSet(set: JsonObject): string {
    const [id, spec, pod] = [nameOf(set), object(set, 'spec'), podOf(set)];
    const workload = this.declare(id, 'set', create('StatefulWorkload', CHART, id, this.props(set)));
    const volumes = new Map<string, string>();
    const containers = [...list(pod, 'initContainers'), ...list(pod, 'containers')];
    const mounted = new Set(
      containers.flatMap((each) =>
        [...list(each, 'volumeMounts'), ...list(each, 'volumeDevices')].map((mount) => mount.name),
      ),
    );
    for (const template of list(spec, 'volumeClaimTemplates').filter((each) => mounted.has(nameOf(each)))) {
      volumes.set(
        nameOf(template),
        this.declare(nameOf(template), 'claim', call(`${workload}.addClaim`, nameOf(template), claimOptions(template))),
      );
    }
    const others = list(pod, 'volumes').filter((each) => mounted.has(each.name) && !volumes.has(text(each, 'name')));
    for (const volume of others) {
      const own = text(volume, 'name');
      volumes.set(own, this.declare(own, 'volume', volumeCode(volume, `${id}-${own}-volume`, this.existing)));
    }
    for (const container of containers) {
      const isInit = list(pod, 'initContainers').includes(container);
      const adder = !isInit ? 'addContainer' : container.restartPolicy === 'Always' ? 'addSidecar' : 'addInitContainer';
      this.addContainer(
        call(`${workload}.${adder}`, containerProps(container, pod, this.existing)),
        container,
        volumes,
      );
    }
    this.statements.push(...tolerations(workload, pod));
    if (
      containers.some((each) =>
        list(each, 'env').some((variable) => isLiteralSecret(text(variable, 'name'), text(variable, 'value'))),
      )
    ) {
      this.statements.push({
        code: call(
          `${workload}.accept`,
          'hygiene/literal-secret',
          'taken over from the old manifest: move it to a Secret',
        ),
      });
    }
    if (blocksDrains(budgetOf(set, this.objects)?.raw, numberIf(spec, 'replicas'))) {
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

  private addContainer(code: Code, container: JsonObject, volumes: ReadonlyMap<string, string>): void {
    const known = (field: string): JsonObject[] =>
      list(container, field).filter((each) => volumes.has(text(each, 'name')));
    const volume = (each: JsonObject): Code => name(volumes.get(text(each, 'name'))!);
    const [mounts, devices] = [known('volumeMounts'), known('volumeDevices')];
    const owner =
      mounts.length + devices.length > 1 ? name(this.declare(text(container, 'name'), 'container', code)) : code;
    const uses = [
      ...mounts.map((each) => method(owner, 'mount', text(each, 'mountPath'), volume(each), mountOptions(each))),
      ...devices.map((each) => method(volume(each), 'attachTo', owner, text(each, 'devicePath'))),
    ];
    this.statements.push(...(uses.length === 0 ? [code] : uses).map((each) => ({ code: each })));
  }

  private props(set: JsonObject): Props {
    const [id, spec, pod] = [nameOf(set), object(set, 'spec'), podOf(set)];
    const selector = objectIf(object(spec, 'selector'), 'matchLabels') ?? podLabelsOf(set);
    const context = object(pod, 'securityContext');
    const budget = budgetOf(
      set,
      this.objects.filter((each) => !this.taken.includes(each)),
    );
    if (budget) this.taken.push(budget);
    const retention = objectIf(spec, 'persistentVolumeClaimRetentionPolicy');
    const replicas = numberIf(spec, 'replicas');
    return {
      replicas,
      matchLabels: selector as Value,
      metadata: unlessEmpty(metadataProps(set, selector)),
      podMetadata: unlessEmpty({
        labels: unlessEmpty(beyond(podLabelsOf(set), selector)),
        annotations: object(object(spec, 'template'), 'metadata').annotations as Value,
      }),
      service: this.service(set),
      podManagementPolicy: member('kplus.PodManagementPolicy', spec.podManagementPolicy),
      updateStrategy: updateStrategy(spec),
      minReady: seconds(spec.minReadySeconds),
      revisionHistoryLimit: numberIf(spec, 'revisionHistoryLimit'),
      ordinalsStart: numberIf(object(spec, 'ordinals'), 'start'),
      persistentVolumeClaimRetentionPolicy: retention && {
        whenDeleted: member('ClaimRetention', retention.whenDeleted),
        whenScaled: member('ClaimRetention', retention.whenScaled),
      },
      disruptionBudget: budget
        ? disruptionBudget(budget.raw)
        : (replicas ?? 2) > 1
          ? call('DisruptionBudget.none')
          : undefined,
      antiAffinity: antiAffinity(spec, withOwnAntiAffinity(spec, pod, this.namespace)) ?? name('AntiAffinity.NONE'),
      ...placement(spec, pod, id),
      automountServiceAccountToken: pod.automountServiceAccountToken !== false || undefined,
      enableServiceLinks: pod.enableServiceLinks === undefined || undefined,
      terminationGracePeriod: seconds(pod.terminationGracePeriodSeconds),
      hostNetwork: pod.hostNetwork as Value,
      shareProcessNamespace: pod.shareProcessNamespace as Value,
      schedulerName: textIf(pod, 'schedulerName'),
      runtimeClassName: textIf(pod, 'runtimeClassName'),
      securityContext: unlessEmpty({
        ensureNonRoot: context.runAsNonRoot === true ? undefined : false,
        user: numberIf(context, 'runAsUser'),
        group: numberIf(context, 'runAsGroup'),
        fsGroup: numberIf(context, 'fsGroup'),
        fsGroupChangePolicy: context.fsGroupChangePolicy ? undefined : name('kplus.FsGroupChangePolicy.ALWAYS'),
        sysctls: context.sysctls as Value,
      }),
      seccompProfile: seccompProfile(context),
      supplementalGroups: context.supplementalGroups as Value,
    };
  }

  /** The construct creates the governing Service if it would be the same. Otherwise it is an object of its own. */
  private service(set: JsonObject): Code {
    const serviceName = text(object(set, 'spec'), 'serviceName');
    if (serviceName === '') return call('GoverningService.none');
    const service = this.objects.find(
      (each) => each.name === serviceName && selectsPodsOf(each, set) && !this.taken.includes(each),
    );
    const { publishNotReadyAddresses, ports: _ports, ...spec } = object(service?.raw ?? {}, 'spec');
    const selector = object(object(object(set, 'spec'), 'selector'), 'matchLabels');
    const distinct = distinctPorts(podOf(set));
    const all = {
      ports: list(podOf(set), 'containers')
        .flatMap((each) => list(each, 'ports'))
        .filter((each) => distinct.includes(each)),
    };
    const declared = all.ports.map(({ name: own, containerPort, protocol }) => [
      own ?? null,
      containerPort!,
      containerPort!,
      protocol ?? null,
    ]);
    const served = list(object(service?.raw ?? {}, 'spec'), 'ports').map(
      ({ name: own, port, targetPort, protocol }) => [
        own ?? null,
        port!,
        portNumber(all, targetPort ?? port)!,
        protocol ?? null,
      ],
    );
    const hasAppProtocol = list(object(service?.raw ?? {}, 'spec'), 'ports').some((each) => 'appProtocol' in each);
    if (
      service === undefined ||
      !same(spec, { clusterIP: 'None', selector }) ||
      !same(declared, served) ||
      hasAppProtocol ||
      unlessEmpty(metadataProps(service.raw, selector))
    ) {
      return call('GoverningService.existing', serviceName);
    }
    this.taken.push(service);
    return call('GoverningService.create', {
      name: serviceName,
      publishNotReadyAddresses: publishNotReadyAddresses ? undefined : false,
    });
  }

  private readonly existing: Existing = (kind, own) => {
    const key = `${kind} ${own}`;
    const id = `${own}-${kind.toLowerCase()}`;
    const added = this.added.find((each) => `${each.kind} ${nameOf(each)}` === key);
    const code = added
      ? create(`kplus.${kind}`, CHART, id, {
          metadata: { name: own, ...metadataProps(added) },
          data: added.data as Value,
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
