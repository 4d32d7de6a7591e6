import { flow } from './flow';
import { metadataYaml, maxReplicas, podLabels, podOf, servicesSelecting } from './pods';
import type { Finding } from './pods';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';
import { othersSelected } from './workloads';
import { engineOf } from '../../images';
import type { Diagnostic } from '../../manifest/diagnostic';
import { annotationOf, labelsOf } from '../../manifest/metadata';
import { nearby } from '../../manifest/nearby';
import type { ManifestObject, Manifests, Service } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { serviceSelector, serviceSelects } from '../../manifest/selector';
import { type Subject, podName } from '../../subject';
import { POD_NAME_LABEL, isHeadless, ownServicesIn } from '../../subject/surroundings';

const id = 'network/governing-service';
type Found = ManifestObject<Service>;

/**
 * A pod has its own DNS name only if its subdomain, which the controller takes from serviceName, is the name of a
 * headless Service in its namespace with the pod among its endpoints (endpointslice, utils.go:podToEndpoint;
 * https://github.com/kubernetes/dns/blob/master/docs/specification.md, 2.4). The API server does not check this.
 */
export const governingService: StaticRule = {
  id,
  title: 'serviceName names a headless Service that selects these pods and no others',
  check: (subject, manifests) => {
    const { serviceName = '' } = subject.manifest.object.spec;
    const service = servicesByName(nearby(manifests, subject.namespace)).get(serviceName)?.[0];
    if (needsNoNames(subject, service)) return [];
    const finding =
      serviceName === ''
        ? withoutName(subject, manifests)
        : service === undefined
          ? missing(subject, serviceName, manifests)
          : isHeadless(service)
            ? (unselected(subject, service, manifests) ??
              ignoredAnnotation(subject, service) ??
              shared(subject, service, manifests))
            : withAddress(subject, service, manifests);
    return finding === undefined ? [] : [finding];
  },
};

const REASON = 'only a headless Service that selects the pods gives each of them a DNS name';

const servicesByName = perObject(({ services }: Manifests) => Map.groupBy(services, ({ name }) => name));

/** The headless Service that is evidently meant. Several have other purposes, such as gossip. */
function governing(subject: Subject, manifests: Manifests): Found | undefined {
  const headless = servicesSelecting(subject, manifests).filter(isHeadless);
  return headless.length === 1 || subject.names.usesPeers ? headless[0] : undefined;
}

/** Labels that members or their operator put on a running pod, such as `role: master`. No template has them. */
const ROLE_LABEL = /(?:^|[./_-])(?:role|master|primary|leader|active)$/i;

/** Whether a Service selects the pods once one of them has the role that it asks for. */
const selectsByRole = (
  subject: Subject,
  {
    object: {
      spec: { selector = {} },
    },
  }: Found,
): boolean =>
  Object.entries(selector).every(([key, value]) =>
    Object.hasOwn(podLabels(subject), key) ? podLabels(subject)[key] === value : ROLE_LABEL.test(key),
  );

/** Members that publish their addresses and choose a primary may use the governing Service to lead clients to it. */
function needsNoNames(subject: Subject, service: Found | undefined): boolean {
  const usesAddresses = podOf(subject)
    .containers.map(engineOf)
    .some((each) => each?.byAddress && each.failsOver);
  return (
    usesAddresses &&
    !subject.names.usesPeers &&
    !subject.names.usesGoverning &&
    service !== undefined &&
    selectsByRole(subject, service)
  );
}

/** A single pod has no peers that look it up by name, and several may have a Service each. */
const canDoWithout = (subject: Subject, manifests: Manifests): boolean =>
  !subject.names.usesGoverning &&
  (maxReplicas(subject, manifests) < 2 || ownServicesIn(subject.manifest, subject.services) !== undefined);

function atSet(subject: Subject, finding: Finding): Diagnostic {
  return { rule: id, ...finding, where: subject.manifest.at('spec', 'serviceName') };
}

function withoutName(subject: Subject, manifests: Manifests): Diagnostic | undefined {
  const candidate = governing(subject, manifests);
  if (candidate === undefined && canDoWithout(subject, manifests)) return undefined;
  const free = subject.services.some(({ name }) => name === subject.name) ? `${subject.name}-headless` : subject.name;
  return atSet(subject, {
    severity: 'error',
    message: `StatefulSet ${subject.name} has no serviceName: its pods have no DNS names of their own`,
    reason: REASON,
    advice: ifRunning(
      'orphan',
      `write serviceName: ${candidate?.name ?? `${free}, and ${headlessService(subject, free)}`}`,
    ),
  });
}

/**
 * If the set's headless Service is among the files, the name is wrong; otherwise the Service may be in another file.
 */
function missing(subject: Subject, serviceName: string, manifests: Manifests): Diagnostic {
  const candidate = governing(subject, manifests);
  if (candidate !== undefined) {
    return atSet(subject, {
      severity: 'error',
      message:
        `StatefulSet ${subject.name} has serviceName ${serviceName},` +
        ` but the headless Service that selects its pods is ${candidate.name}`,
      reason: REASON,
      advice: ifRunning('orphan', `write serviceName: ${candidate.name}`),
    });
  }
  return atSet(subject, {
    severity: 'question',
    message:
      `Service ${serviceName}, which StatefulSet ${subject.name} names as serviceName,` +
      ' is not among the files given',
    reason: REASON,
    advice: `give the file that contains it too, or add ${headlessService(subject, serviceName)}`,
  });
}

function headlessService(subject: Subject, name: string): string {
  return (
    `{apiVersion: v1, kind: Service, metadata: ${metadataYaml(subject, name)}, spec: {clusterIP: None, selector:` +
    ` ${selectorText(subject)}}}`
  );
}

function selectorText(subject: Subject): string {
  return flow(subject.manifest.object.spec.selector.matchLabels ?? podLabels(subject));
}

const describe = (subject: Subject, service: Found): string =>
  `Service ${service.name}, which StatefulSet ${subject.name} names as serviceName,`;

/** Clients use the address of such a Service. It cannot be taken away, and a set cannot get another serviceName. */
function withAddress(subject: Subject, service: Found, manifests: Manifests): Diagnostic | undefined {
  const { type, clusterIP, selector } = service.object.spec;
  // The advice to select all pods would send the clients of a primary to its replicas.
  const isForRole = serviceSelector(selector) !== undefined && selectsByRole(subject, service);
  const other = type === 'ExternalName' || isForRole ? undefined : unselected(subject, service, manifests);
  if (other !== undefined || (type !== 'ExternalName' && canDoWithout(subject, manifests))) return other;
  const kind = type === 'ExternalName' || clusterIP === 'None' ? `has the type ${type}` : 'is not headless';
  const { names, readiness, quorum } = subject;
  const areNeeded =
    maxReplicas(subject, manifests) > 1 && (names.usesGoverning || readiness.peersByName || quorum !== undefined);
  return {
    rule: id,
    severity: areNeeded || type === 'ExternalName' ? 'error' : 'warning',
    message: `${describe(subject, service)} ${kind}: Kubernetes does not promise that the names of the pods resolve`,
    reason: REASON,
    advice: `${areNeeded ? '' : 'if anything looks up single pods, '}${servicesForPods(subject)}`,
    where: service.at('spec', clusterIP === undefined || type === 'ExternalName' ? 'type' : 'clusterIP'),
  };
}

/** Advice that gives the pods names and leaves the set and its Service as they are. */
export function servicesForPods(subject: Subject): string {
  const pod = podName(subject, 0);
  const spec = `{publishNotReadyAddresses: true, clusterIP: None, selector: {${POD_NAME_LABEL}: ${pod}}}`;
  return (
    'keep this Service for clients, and give each pod one of its own, whose name the others use: {apiVersion: v1,' +
    ` kind: Service, metadata: ${metadataYaml(subject, pod)}, spec: ${spec}}`
  );
}

const hasEndpoints = (service: Found, manifests: Manifests): boolean =>
  nearby(manifests, service.namespace).others.some(
    (other) =>
      (other.kind === 'Endpoints' && other.name === service.name) ||
      (other.kind === 'EndpointSlice' && labelsOf(other.raw)['kubernetes.io/service-name'] === service.name),
  );

function unselected(subject: Subject, service: Found, manifests: Manifests): Diagnostic | undefined {
  const { selector } = service.object.spec;
  if (serviceSelects(selector, podLabels(subject))) return undefined;
  const hasSelector = selector !== undefined && Object.keys(selector).length > 0;
  const lacksNames = subject.names.usesGoverning && !hasEndpoints(service, manifests);
  const effect = lacksNames
    ? ', so the names that the pods use do not resolve, unless something else writes its endpoints'
    : '';
  return {
    rule: id,
    severity: hasSelector ? 'error' : 'question',
    message:
      `${describe(subject, service)} ` +
      `${hasSelector ? 'does not select its pods' : `has no selector: it selects no pod${effect}`}`,
    reason: REASON,
    advice: `write selector: ${selectorText(subject)}`,
    where: service.at('spec', 'selector'),
  };
}

/** The names of the sets whose serviceName is the same, by Service. */
const families = perObject(
  ({ statefulSets }: Manifests) =>
    new Map(
      [...Map.groupBy(statefulSets, ({ object }) => object.spec.serviceName ?? '')].map(([service, sets]) => [
        service,
        new Set(sets.map(({ name }) => name)),
      ]),
    ),
);

/** Sets that share a Service on purpose all refer to it. */
function shared(subject: Subject, service: Found, manifests: Manifests): Diagnostic | undefined {
  const { selector } = service.object.spec;
  const family = families(manifests).get(service.name);
  const other = othersSelected(subject, manifests, serviceSelector(selector)).find(
    ({ kind, name }) => !(kind === 'StatefulSet' && family?.has(name)),
  );
  if (other === undefined) return undefined;
  return {
    rule: id,
    severity: 'warning',
    message:
      `Service ${service.name}, which StatefulSet ${subject.name} names as serviceName,` +
      ` also selects the pods of ${other.kind} ${other.name}`,
    reason: 'a lookup of the Service also returns pods that are not members',
    advice: 'give the pods of the StatefulSet a label that no other pods have, and select by it',
    where: service.at('spec', 'selector'),
  };
}

const TOLERATE_UNREADY = 'service.alpha.kubernetes.io/tolerate-unready-endpoints';

function ignoredAnnotation(subject: Subject, service: Found): Diagnostic | undefined {
  if (service.object.spec.publishNotReadyAddresses || annotationOf(service.raw, TOLERATE_UNREADY) !== 'true')
    return undefined;
  return {
    rule: id,
    severity: 'warning',
    message: `${describe(subject, service)} has the annotation tolerate-unready-endpoints, which has no effect`,
    reason: 'a pod has no DNS name until it is ready, so one that waits for its name never starts',
    advice: 'write publishNotReadyAddresses: true in the spec of the Service',
    where: service.at('metadata', 'annotations', TOLERATE_UNREADY),
  };
}
