import type { DnsAnswer } from '.';
import { type Fields, type Scene, slotsOf } from './scene';
import { podLabelsOf } from '../../admission/derived-objects';
import * as f from '../../cluster/fields';
import type { LabelSelector } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import type { ManifestObject, Service } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { serviceSelector, serviceSelects } from '../../manifest/selector';
import { selectorIndex } from '../../manifest/selector-index';
import type { Subject } from '../../subject';
import { isHeadless } from '../../subject/surroundings';

type ServiceObject = ManifestObject<Service>;

/**
 * The address of a Service with a virtual one: from the manifest, otherwise an invented one, different for each
 * Service.
 */
const clusterAddress = (services: readonly ServiceObject[], service: ServiceObject): string =>
  service.object.spec.clusterIP ?? `10.96.0.${services.indexOf(service) + 11}`;

/** The labels of the pods by ordinal and template, which do not change during a run. */
const knownLabels = perObject((_: Scene) => new Map<string, JsonObject>());

/** Whether the Service selects the pod, by its template's labels and those from the controller. */
function selectsPod(scene: Scene, state: Fields, { object }: ServiceObject, slot: number): boolean {
  const { names } = scene;
  const { manifest, start, profile } = scene.subject;
  const template = state(f.revision(slot));
  const key = `${slot} ${template}`;
  const known = knownLabels(scene);
  const labels =
    known.get(key) ?? podLabelsOf(manifest.object, start + slot, names.revision(template), profile.labelsPodIndex);
  known.set(key, labels);
  return serviceSelects(object.spec.selector, labels as { readonly [key: string]: string });
}

/** The labels that the controller sets, which differ between pods. */
const CONTROLLER_LABELS = [
  'controller-revision-hash',
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
];

/** The part of a Service's selector that applies to all pods of a set alike. Undefined without a selector. */
const wantedOfAll = ({
  object: {
    spec: { selector },
  },
}: ServiceObject): LabelSelector | undefined =>
  serviceSelector(selector) && {
    matchLabels: Object.fromEntries(Object.entries(selector!).filter(([key]) => !CONTROLLER_LABELS.includes(key))),
  };

/** Built once for the Services of a namespace: a repository may have thousands that do not concern a set. */
const indexOf = perObject((services: readonly ServiceObject[]) => ({
  places: new Map(services.map((service, place) => [service, place])),
  byName: Map.groupBy(services, ({ name }) => name),
  selecting: selectorIndex(services, wantedOfAll),
}));

/**
 * The Services that concern a set's names: the governing one, and those that may select a pod of it. Cached, because
 * every step of every run needs them.
 */
const servicesOf = perObject(
  ({
    services,
    manifest: {
      object: { spec },
    },
  }: Subject): readonly ServiceObject[] => {
    const { places, byName, selecting } = indexOf(services);
    const concerning = new Set([
      ...(byName.get(spec.serviceName ?? '') ?? []),
      ...selecting(spec.template.metadata?.labels),
    ]);
    return [...concerning].sort((a, b) => places.get(a)! - places.get(b)!);
  },
);

/**
 * A running pod has an endpoint; its address is published while it is ready and not terminating, or always
 * (endpointslice, utils.go:podToEndpoint).
 */
function isAnswered(state: Fields, { object }: ServiceObject, slot: number): boolean {
  if (state(f.phase(slot)) !== f.RUNNING) return false;
  return object.spec.publishNotReadyAddresses === true || (state(f.ready(slot)) === 1 && state(f.deleting(slot)) === 0);
}

/**
 * The DNS answers for the names of a set, as far as the Services in the files determine them
 * (https://github.com/kubernetes/dns/blob/master/docs/specification.md, 2.3 and 2.4): the addresses of the pods for a
 * headless Service, its own for any other.
 *
 * A pod has a name below the headless Service that selects it and is its subdomain, which is the set's serviceName
 * (endpointslice, util/controller_utils.go:ShouldSetHostname). If the files lack that Service, the unresolved names
 * below the others show the problem.
 */
export function dnsIn(scene: Scene, state: Fields, addressOf: (slot: number) => string): DnsAnswer[] {
  const { names } = scene;
  const { services, namespace, manifest } = scene.subject;
  const { serviceName } = manifest.object.spec;
  const concerned = servicesOf(scene.subject);
  const isNamed = concerned.some(({ name }) => name === serviceName);
  const present = slotsOf(scene).filter((slot) => state(f.phase(slot)) !== f.ABSENT);

  const answersOf = (service: ServiceObject): DnsAnswer[] => {
    const selected = slotsOf(scene).filter((slot) => selectsPod(scene, state, service, slot));
    const governs = service.name === serviceName;
    // An ExternalName is an alias, not an address.
    if ((!governs && selected.length === 0) || service.object.spec.type === 'ExternalName') return [];
    const name = `${service.name}.${namespace}.svc.cluster.local`;
    if (!isHeadless(service)) return [{ name, addresses: [clusterAddress(services, service)] }];
    const answered = selected.filter((slot) => isAnswered(state, service, slot));
    const below = governs || !isNamed ? present : [];
    return [
      { name, addresses: answered.map(addressOf) },
      ...below.map((slot) => ({
        name: `${names.pod(slot)}.${name}`,
        addresses: governs && answered.includes(slot) ? [addressOf(slot)] : [],
      })),
    ];
  };
  return concerned.flatMap(answersOf);
}
