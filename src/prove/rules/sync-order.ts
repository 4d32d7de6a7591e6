import { configsNamedBy } from './config-values';
import { servicesUsed, textsFor } from './connections';
import { namedClaims } from './data-mounts';
import { makerOfSecret } from './made-secrets';
import { podOf, servicesSelecting } from './pods';
import type { StaticRule } from './rule';
import { commandLine } from '../../images/container';
import type { Diagnostic } from '../../manifest/diagnostic';
import { labelsOf } from '../../manifest/metadata';
import { nearby, ofKind } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { serviceSelects } from '../../manifest/selector';
import { HELM_HOOK, installStepOf, isEarlier, WAVE } from '../../manifest/sync-step';
import { allContainers, containersInStartOrder, podSpec, rawPodTemplate } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { configNamed } from '../../subject/names/configs';

const id = 'hygiene/sync-order';

const stepOf = perObject(installStepOf);

function isBefore(first: WrittenObject, second: WrittenObject): boolean {
  const a = stepOf(first);
  const b = stepOf(second);
  return a !== undefined && b !== undefined && isEarlier(a, b);
}

/** A warning, because only the first installation hangs: the objects may exist by now. */
export const syncOrder: StaticRule = {
  id,
  title: 'no hook or sync wave waits for something that is applied after it',
  aboutStart: true,
  check: (subject, manifests) => [
    ...neededBy(subject, manifests)
      .filter((needed) => isBefore(subject.manifest, needed))
      .map((late) => deadlock(subject.manifest, late, late)),
    ...waitingFor(subject, manifests).map((early) => ({
      ...deadlock(early, subject.manifest, early),
      ...ifNeeded(early, subject, manifests),
    })),
  ],
};

/** A Job that makes a ConfigMap or a Secret of the pods cannot move behind them. */
function ifNeeded(job: WrittenObject, subject: Subject, manifests: Manifests): Pick<Diagnostic, 'advice'> {
  const script = containersInStartOrder(podSpec(job.raw)).map(commandLine).join(' ');
  const words = new Set(/\bkubectl\b/.test(script) ? script.split(/[^\w.-]+/) : []);
  const made = configsNamedBy(subject).find(
    ({ kind, name }) => words.has(name) && configNamed(manifests, subject.namespace, kind, name) === undefined,
  );
  if (made === undefined) return {};
  return {
    advice:
      `split Job ${job.name}: keep the part that makes ${made.kind} ${made.name},` +
      ' and connect in a Job after the StatefulSet',
  };
}

const named = (object: WrittenObject): string => {
  const { phase, wave, hook } = stepOf(object)!;
  return `${object.kind} ${object.name} (${phase === 0 ? `wave ${wave}` : `a ${hook![1]} hook`})`;
};

/** @param moved the one of the two that is not the set */
function deadlock(early: WrittenObject, late: WrittenObject, moved: WrittenObject): Diagnostic {
  const { phase, hook } = stepOf(moved)!;
  const other = stepOf(moved === early ? late : early)!;
  const advice = adviseOrder(moved, moved === early ? late : early, moved === early);
  return {
    rule: id,
    severity: 'warning',
    message: `${named(early)} waits for ${named(late)}, which is applied only after it`,
    reason: 'Argo CD and helm --wait finish each step before they begin the next, so the first installation never ends',
    advice,
    where: moved.at('metadata', 'annotations', phase === other.phase || hook === undefined ? WAVE : hook[0]),
  };
}

function adviseOrder(moved: WrittenObject, set: WrittenObject, isEarly: boolean): string {
  const { phase, hook } = stepOf(moved)!;
  const setStep = stepOf(set)!;
  const title = `${moved.kind} ${moved.name}`;
  if (phase === setStep.phase) return `write ${WAVE}: "${setStep.wave}" in ${title}`;
  if (hook === undefined) return `give ${title} the hook of the StatefulSet`;
  const [annotation, value] = hook;
  if (!isEarly || moved.kind !== 'Job') return `leave ${annotation} out of ${title}`;
  return `write ${annotation === HELM_HOOK ? 'post-install' : 'PostSync'} instead of ${value} in ${title}`;
}

const serviceAccounts = ofKind('v1 ServiceAccount');
const jobs = ofKind('batch/v1 Job');
const deployments = ofKind('apps/v1 Deployment');

/** The objects without which no pod starts, and the servers that its init containers connect to. */
function neededBy(subject: Subject, manifests: Manifests): WrittenObject[] {
  const { namespace, manifest: set } = subject;
  const near = nearby(manifests, namespace);
  const pod = podOf(subject);
  const account = pod.serviceAccountName ?? '';
  const used = (pod.initContainers ?? []).flatMap((container) =>
    servicesUsed(textsFor(container, { set, manifests }), near.services),
  );
  const behind = used.flatMap(({ object: { spec } }) =>
    [...near.statefulSets, ...deployments(near)].filter(({ raw }) =>
      serviceSelects(spec.selector, labelsOf(rawPodTemplate(raw))),
    ),
  );
  return [
    ...new Set([
      ...configsNamedBy(subject).flatMap(
        ({ kind, name }) =>
          configNamed(manifests, namespace, kind, name) ??
          (kind === 'Secret' ? makerOfSecret(manifests, namespace, name) : undefined) ??
          [],
      ),
      ...(account === '' ? [] : serviceAccounts(near).filter(({ name }) => name === account)),
      ...namedClaims(subject, manifests),
      ...manifests.storageClasses.filter(({ name }) =>
        subject.claims.some(({ storageClass }) => storageClass === name),
      ),
      ...behind,
    ]),
  ];
}

/** Earlier Jobs that connect to the set, and earlier claims that are bound only once a pod uses them. */
function waitingFor(subject: Subject, manifests: Manifests): WrittenObject[] {
  const { manifest: set } = subject;
  const services = servicesSelecting(subject, manifests);
  const connects = ({ raw }: WrittenObject): boolean => {
    const containers = allContainers(podSpec(raw));
    return containers.some((container) => servicesUsed(textsFor(container, { set, manifests }), services).length > 0);
  };
  const waitsForPod = (asked?: string): boolean =>
    subject.cluster.storageClasses.some(
      ({ name, volumeBindingMode }) => name === asked && volumeBindingMode === 'WaitForFirstConsumer',
    );
  return [
    ...jobs(nearby(manifests, subject.namespace)).filter((job) => isBefore(job, set) && connects(job)),
    // Helm does not wait for a claim that is a hook.
    ...namedClaims(subject, manifests).filter(
      (claim) =>
        isBefore(claim, set) &&
        stepOf(claim)!.hook?.[0] !== HELM_HOOK &&
        waitsForPod(claim.object.spec.storageClassName),
    ),
  ];
}
