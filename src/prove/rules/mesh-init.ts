import { type Text, portsIn, runsClient, servicesUsed, textsFor } from './connections';
import { anyPodRule, foundInPods, placedContainers } from './pod-rule';
import type { Labels } from './pods';
import { engineOf } from '../../images';
import type { Container } from '../../manifest/api/types';
import { annotationsOf, labelsOf } from '../../manifest/metadata';
import { nearby, ofKind } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import { type PodGroup, isJob } from '../../subject/pod-groups';
import type { Pods } from '../../subject/pods';
import { settingsOf } from '../../subject/settings';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/mesh-init';

interface Mesh {
  readonly name: string;
  /** The labels and annotations that give a pod the proxy, the strongest first, and their values for that. */
  readonly injects: readonly string[];
  readonly yes: RegExp;
  /** The annotation that starts the proxy as an init container, and the pattern for all of its names. */
  readonly native: string;
  readonly nativeNames: RegExp;
  readonly skipsPorts: string;
  /** Annotations that exempt addresses, which the files do not have. */
  readonly skipsAddresses: readonly string[];
  /** The user whose traffic is not redirected. */
  readonly user: number;
  readonly when: string;
}

const MESHES: readonly Mesh[] = [
  {
    name: 'Istio',
    injects: ['sidecar.istio.io/inject', 'istio-injection', 'istio.io/rev'],
    yes: /^(?!false$|disabled$)./,
    native: 'sidecar.istio.io/nativeSidecar',
    nativeNames: /^sidecar\.istio\.io\/nativeSidecar$/,
    skipsPorts: 'traffic.sidecar.istio.io/excludeOutboundPorts',
    skipsAddresses: [
      'traffic.sidecar.istio.io/excludeOutboundIPRanges',
      'traffic.sidecar.istio.io/includeOutboundIPRanges',
    ],
    user: 1337,
    when: 'before Istio 1.27, with its CNI plugin or with strict mutual TLS',
  },
  {
    name: 'Linkerd',
    injects: ['linkerd.io/inject'],
    yes: /^(?:enabled|ingress)$/,
    native: 'config.beta.linkerd.io/proxy-enable-native-sidecar',
    nativeNames: /linkerd\.io\/proxy-enable-native-sidecar$/,
    skipsPorts: 'config.linkerd.io/skip-outbound-ports',
    skipsAddresses: ['config.linkerd.io/skip-subnets'],
    user: 2102,
    when: 'without native sidecars, with its CNI plugin or with a policy that asks for mutual TLS',
  },
];

const namespaces = ofKind('v1 Namespace');

/** A warning, because the version and the settings of the mesh are not in the files. */
export const meshInit = anyPodRule({
  id,
  title: 'no init container needs the network before the proxy of the mesh runs',
  aboutStart: true,
  checkPods: (pods, subject, manifests) => {
    const { initContainers = [] } = pods.spec;
    if (pods.spec.hostNetwork === true) return [];
    const marks = marksOf(pods, manifests);
    const mesh = MESHES.find(({ injects, yes }) => yes.test(injects.map((name) => marks[name]).find(Boolean) ?? ''));
    if (mesh === undefined) return [];
    if (Object.entries(marks).some(([name, value]) => mesh.nativeNames.test(name) && value === 'true')) return [];
    const annotate = `write annotations: {${mesh.native}: "true"} in the pod template`;
    if (isJob(pods)) {
      return [
        foundInPods(id, pods, pods.path, {
          severity: 'warning',
          message: `${pods.title} gets the proxy of ${mesh.name}, and may never complete`,
          reason: 'a proxy that is no native sidecar starts after the init containers, and never ends',
          advice: annotate,
        }),
      ];
    }
    if (mesh.skipsAddresses.some((name) => name in marks)) return [];
    return placedContainers(pods).flatMap(({ container, path }) => {
      const isInit = initContainers.includes(container) && container.restartPolicy !== 'Always';
      if (!isInit || container.securityContext?.runAsUser === mesh.user) return [];
      const ports = portsOf(subject, manifests, container);
      if (ports === undefined || isSkipped(ports, marks[mesh.skipsPorts])) return [];
      return [
        foundInPods(id, pods, path, {
          severity: 'warning',
          message:
            `init container ${container.name} of ${pods.title} uses the network,` +
            ` and may run before the proxy of ${mesh.name}`,
          reason: `${mesh.when}, its connections fail, and the proxy starts only when it has ended`,
          advice: `${annotate}, or name its ports in ${mesh.skipsPorts}`,
        }),
      ];
    });
  },
});

/** The labels and annotations of the Namespace, and above them the labels and annotations of the pod. */
function marksOf({ written, annotations, labels }: PodGroup, manifests: Manifests): Labels {
  const namespace = namespaces(manifests).find(({ name }) => name === written.namespace)?.raw;
  return { ...annotationsOf(namespace), ...labelsOf(namespace), ...annotations, ...labels };
}

/** The mounted scripts that the command of a container names. */
function mountedScripts(subject: Pods, manifests: Manifests, container: Container): Text[] {
  const { files, command } = settingsOf(container, { set: subject.manifest, manifests });
  return [...files].filter(([path]) => command.includes(path)).map(([, text]) => ({ key: '', text }));
}

/** The ports that a container may connect to. Undefined if it does not seem to connect at all. */
function portsOf(subject: Pods, manifests: Manifests, container: Container): number[] | undefined {
  const texts = textsFor(container, { set: subject.manifest, manifests });
  const services = servicesUsed(texts, nearby(manifests, subject.namespace).services);
  if (isDatabase(subject) && subject.replicas > 1) texts.push(...mountedScripts(subject, manifests, container));
  // Charts give an init container all variables of the server, whether it uses them or not.
  const isScript = /(?:^|\/)(?:ba)?sh$/.test(container.command?.[0] ?? '');
  if (!runsClient(texts) && (services.length === 0 || isScript)) return undefined;
  const ofServices = services.flatMap(({ object: { spec } }) => spec.ports ?? []).map(({ port }) => port);
  return [...portsIn(texts), ...ofServices, ...Object.values(engineOf(container)?.clientPorts ?? {})];
}

/** A list such as `3306,4000-4010`. If the ports are not known, it is taken to have them. */
function isSkipped(ports: readonly number[], skippedPorts: string | undefined): boolean {
  if (skippedPorts === undefined) return false;
  const ranges = skippedPorts.split(',').map((range) => range.split('-').map(Number));
  return (
    ports.length === 0 || ports.some((port) => ranges.some(([first, last = first]) => port >= first && port <= last))
  );
}
