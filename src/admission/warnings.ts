/**
 * Warnings about accepted objects: pkg/api/pod/warnings.go, pkg/api/persistentvolumeclaim/util.go,
 * pkg/api/service/warnings.go.
 */
import { quoted } from './field';
import { dnsLabel } from './names';
import type { Profile } from './profile';
import type { Sentence } from '../manifest/diagnostic';
import type { JsonObject } from '../manifest/json';
import { isWhole, quantityOf, quantityText } from '../manifest/quantity';
import { fieldOf, list, number, numberIf, object, objectIf, pairs, text, texts } from './values';
import { linear } from '../manifest/linear';

export interface Warning {
  /** The path of the field that the warning is about. Empty if the server does not name one. */
  readonly field: string;
  readonly message: Sentence;
}

export const warningAt = (field: string, problem: string): Warning => ({ field, message: `${field}: ${problem}` });

const NODE_LABELS: { readonly [label: string]: string } = {
  'beta.kubernetes.io/arch': 'deprecated since v1.14; use "kubernetes.io/arch" instead',
  'beta.kubernetes.io/os': 'deprecated since v1.14; use "kubernetes.io/os" instead',
  'failure-domain.beta.kubernetes.io/region': 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  'failure-domain.beta.kubernetes.io/zone': 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  'beta.kubernetes.io/instance-type': 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
};
const ANNOTATIONS: { readonly [annotation: string]: string } = {
  'scheduler.alpha.kubernetes.io/critical-pod': 'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
};
const VOLUMES: readonly (readonly [string, string])[] = [
  ['photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['gitRepo', 'deprecated in v1.11'],
  ['scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['flocker', 'deprecated in v1.22, non-functional in v1.25+'],
  ['storageos', 'deprecated in v1.22, non-functional in v1.25+'],
  ['quobyte', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['rbd', 'deprecated in v1.28, non-functional in v1.31+'],
];
const NULL_SELECTOR = 'a null labelSelector results in matching no pod';

export function statefulSetWarnings(set: JsonObject, profile: Profile, old?: JsonObject): Warning[] {
  const spec = object(set, 'spec');
  const isChanged =
    old === undefined ||
    number(object(set, 'metadata'), 'generation') !== number(object(old, 'metadata'), 'generation');
  const warnings = isChanged ? templateWarnings(object(spec, 'template'), 'spec.template.', profile) : [];
  list(spec, 'volumeClaimTemplates').forEach((claim, index) => {
    warnings.push(
      ...claimWarnings(object(claim, 'spec'), `spec.volumeClaimTemplates[${index}]${old === undefined ? '' : '.Spec'}`),
    );
  });
  const limit = numberIf(spec, 'revisionHistoryLimit');
  if (profile.revisionHistoryLimitMutable && limit !== undefined && limit < 0) {
    warnings.push(
      warningAt(
        'spec.revisionHistoryLimit',
        'a negative value retains all historical revisions; a value >= 0 is recommended',
      ),
    );
  }
  return warnings;
}

export function claimWarnings(spec: JsonObject, path: string): Warning[] {
  return ['requests', 'limits'].flatMap((name) =>
    fractionWarnings(object(object(spec, 'resources'), name), 'storage', `${path}.resources.${name}`),
  );
}

function fractionWarnings(resources: JsonObject, name: string, path: string): Warning[] {
  const value = fieldOf(resources, name);
  if (value === undefined || isWhole(quantityOf(value))) return [];
  const problem = `fractional byte value ${quoted(quantityText(quantityOf(value)))} is invalid, must be an integer`;
  return [warningAt(`${path}[${name}]`, problem)];
}

export function templateWarnings(template: JsonObject, path: string, profile: Profile): Warning[] {
  const spec = object(template, 'spec');
  const at = `${path}spec`;
  const containers = allContainers(spec, at);
  return [
    ...schedulingWarnings(spec, at),
    ...Object.entries(ANNOTATIONS).flatMap(([key, message]) =>
      pairs(object(template, 'metadata'), 'annotations').some(([name]) => name === key)
        ? [warningAt(`${path}metadata.annotations[${key}]`, message)]
        : [],
    ),
    ...volumesWarnings(list(spec, 'volumes'), at, profile),
    ...(profile.warnsOfOverlappingFiles ? overlapWarnings(list(spec, 'volumes')) : []),
    ...listWarnings(spec, at),
    ...containers.flatMap(([container, place]) => containerWarnings(container, place, profile)),
    ...portsWarnings(containers),
    ...(profile.warnsOfPortNames ? portNamesWarnings(containers) : []),
    ...((numberIf(spec, 'terminationGracePeriodSeconds') ?? 0) < 0
      ? [
          warningAt(
            `${at}.terminationGracePeriodSeconds`,
            'must be >= 0; negative values are invalid and will be treated as 1',
          ),
        ]
      : []),
    ...affinityWarnings(object(spec, 'affinity'), `${at}.affinity`),
  ];
}

/** registry/core/pod/strategy.go:WarningsOnCreate. Only for new pods. */
export function podWarnings(pod: JsonObject, profile: Profile, old?: JsonObject): Warning[] {
  if (old !== undefined) return [];
  const name = text(object(pod, 'metadata'), 'name');
  // The server derives a DNS label from generateName.
  const wrong = name === '' ? [] : dnsLabel(name);
  const hostnameWarning =
    "this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended";
  return [
    ...(wrong.length > 0 ? [warningAt('metadata.name', `${hostnameWarning}: [${wrong.join(' ')}]`)] : []),
    ...templateWarnings(pod, '', profile),
  ];
}

/** A container and its path. */
type Placed = readonly [container: JsonObject, path: string];

/** In the order of pods.VisitContainersWithPath. */
function allContainers(spec: JsonObject, path: string): Placed[] {
  return ['initContainers', 'containers', 'ephemeralContainers'].flatMap((name) =>
    list(spec, name).map((container, index) => [container, `${path}.${name}[${index}]`] as const),
  );
}

function schedulingWarnings(spec: JsonObject, at: string): Warning[] {
  const warnings = pairs(spec, 'nodeSelector')
    .filter(([key]) => key in NODE_LABELS)
    .map(([key]) => warningAt(`${at}.nodeSelector[${key}]`, NODE_LABELS[key]));
  list(spec, 'topologySpreadConstraints').forEach((constraint, index) => {
    const path = `${at}.topologySpreadConstraints[${index}]`;
    const key = text(constraint, 'topologyKey');
    if (key in NODE_LABELS) warnings.push(warningAt(`${path}.topologyKey`, `${key} is ${NODE_LABELS[key]}`));
    if (objectIf(constraint, 'labelSelector') === undefined) {
      warnings.push(warningAt(`${path}.labelSelector`, NULL_SELECTOR));
    }
  });
  return warnings;
}

function volumesWarnings(volumes: readonly JsonObject[], at: string, { gitRepoDisabled }: Profile): Warning[] {
  return volumes.flatMap((volume, index) =>
    VOLUMES.filter(([name]) => objectIf(volume, name) !== undefined).map(([name, message]) => {
      const warning = name === 'gitRepo' && gitRepoDisabled ? `${message}, and disabled by default in v1.33+` : message;
      // Upstream's path has another spelling than the field.
      return warningAt(`${at}.volumes[${index}].${name === 'storageos' ? 'storageOS' : name}`, warning);
    }),
  );
}

function listWarnings(spec: JsonObject, at: string): Warning[] {
  const warnings: Warning[] = [];
  const repeated = (name: string, field: string): void => {
    const seen = new Set<string>();
    list(spec, name).forEach((item, index) => {
      const value = text(item, field);
      if (seen.has(value))
        warnings.push(warningAt(`${at}.${name}[${index}].${field}`, `duplicate ${field} ${quoted(value)}`));
      seen.add(value);
    });
  };
  repeated('hostAliases', 'ip');
  repeated('imagePullSecrets', 'name');
  list(spec, 'imagePullSecrets').forEach((secret, index) => {
    if (text(secret, 'name') === '') {
      warnings.push(warningAt(`${at}.imagePullSecrets[${index}].name`, 'invalid empty name ""'));
    }
  });
  return warnings;
}

function containerWarnings(container: JsonObject, at: string, { warnsOfDroppedVariables }: Profile): Warning[] {
  const resources = object(container, 'resources');
  const warnings = ['memory', 'ephemeral-storage'].flatMap((name) =>
    ['limits', 'requests'].flatMap((kind) =>
      fractionWarnings(object(resources, kind), name, `${at}.resources.${kind}`),
    ),
  );
  const seen = new Set<string>();
  list(container, 'env').forEach((variable, index) => {
    const name = text(variable, 'name');
    // X=$(X)more extends the previous value; anything else hides it.
    const reference = `$(${name})`;
    const value = text(variable, 'value');
    const hides = objectIf(variable, 'valueFrom') !== undefined || value === reference || !value.includes(reference);
    if (seen.has(name) && hides) {
      warnings.push(
        warningAt(
          `${at}.env[${index}]`,
          `hides previous definition of ${quoted(name)}${warnsOfDroppedVariables ? ', which may be dropped when using apply' : ''}`,
        ),
      );
    }
    seen.add(name);
  });
  return warnings;
}

interface PlacedPort {
  readonly port: JsonObject;
  readonly path: string;
}

function portsWarnings(containers: readonly Placed[]): Warning[] {
  const all = new Map<string, PlacedPort[]>();
  const warnings: Warning[] = [];
  for (const [container, at] of containers) {
    list(container, 'ports').forEach((port, index) => {
      const path = `${at}.ports[${index}]`;
      if (text(port, 'hostIP') !== '' && number(port, 'hostPort') === 0) {
        warnings.push(warningAt(path, `hostIP set without hostPort: ${goPort(port)}`));
      }
      const key = `${number(port, 'containerPort')}/${text(port, 'protocol')}`;
      const others = all.get(key) ?? [];
      warnings.push(...others.flatMap((other) => portWarning(port, path, other)));
      all.set(key, [...others, { port, path }]);
    });
  }
  return warnings;
}

/** Go's %+v of the internal type. */
function goPort(port: JsonObject): string {
  return `{Name:${text(port, 'name')} HostPort:0 ContainerPort:${number(port, 'containerPort')} Protocol:${text(port, 'protocol')} HostIP:${text(port, 'hostIP')}}`;
}

function portWarning(port: JsonObject, path: string, other: PlacedPort): Warning[] {
  const [ip, otherIp] = [text(port, 'hostIP'), text(other.port, 'hostIP')];
  const [hostPort, otherPort] = [number(port, 'hostPort'), number(other.port, 'hostPort')];
  if (ip === otherIp && hostPort === otherPort)
    return [warningAt(path, `duplicate port definition with ${other.path}`)];
  if (hostPort === 0 || otherPort === 0) return [warningAt(path, `overlapping port definition with ${other.path}`)];
  const isAmbiguous = hostPort === otherPort && (ip === '') !== (otherIp === '');
  return isAmbiguous ? [warningAt(path, `dangerously ambiguous port definition with ${other.path}`)] : [];
}

function portNamesWarnings(containers: readonly Placed[]): Warning[] {
  const taken = new Map<string, string>();
  return containers.flatMap(([container, at]) =>
    list(container, 'ports').flatMap((port, index) => {
      const [name, path] = [text(port, 'name'), `${at}.ports[${index}]`];
      const other = taken.get(name);
      if (name !== '' && other === undefined) taken.set(name, path);
      if (name === '' || other === undefined) return [];
      return [
        warningAt(
          path,
          `duplicate port name ${quoted(name)} with ${other}, services and probes that select ports by name will use ${other}`,
        ),
      ];
    }),
  );
}

function affinityWarnings(affinity: JsonObject, at: string): Warning[] {
  const [hard, soft] = [
    'requiredDuringSchedulingIgnoredDuringExecution',
    'preferredDuringSchedulingIgnoredDuringExecution',
  ];
  return ['podAffinity', 'podAntiAffinity'].flatMap((name) => {
    const of = object(affinity, name);
    const missing = (term: JsonObject, path: string): Warning[] =>
      objectIf(term, 'labelSelector') === undefined ? [warningAt(`${path}.labelSelector`, NULL_SELECTOR)] : [];
    return [
      ...list(of, hard).flatMap((term, index) => missing(term, `${at}.${name}.${hard}[${index}]`)),
      ...list(of, soft).flatMap((term, index) =>
        missing(object(term, 'podAffinityTerm'), `${at}.${name}.${soft}[${index}].podAffinityTerm`),
      ),
    ];
  });
}

export function serviceWarnings(
  service: JsonObject,
  { warnsOfPreferClose, warnsOfExternalAddresses }: Profile,
): Warning[] {
  const spec = object(service, 'spec');
  const [type, external] = [text(spec, 'type'), texts(spec, 'externalIPs').length > 0];
  const warnings: Warning[] = [];
  const warn = (name: string, problem: string): void => {
    warnings.push({ field: `spec.${name}`, message: `spec.${name} ${problem}` });
  };
  if (type === 'ClusterIP' && text(spec, 'clusterIP') === 'None') {
    if (text(spec, 'loadBalancerIP') !== '') warn('loadBalancerIP', 'is ignored for headless services');
    if (external) warn('externalIPs', 'is ignored for headless services');
    if (text(spec, 'sessionAffinity') !== 'None') {
      warn('SessionAffinity', 'is ignored for headless services');
    }
  } else if (warnsOfExternalAddresses && external && type !== 'ExternalName') {
    warn('externalIPs', 'is deprecated and may no longer be implemented in some clusters');
  }
  if (type === 'ExternalName' && external) {
    warn('externalIPs', 'is ignored when spec.type is "ExternalName"');
  }
  if (type !== 'ExternalName' && text(spec, 'externalName') !== '') {
    warn('externalName', 'is ignored when spec.type is not "ExternalName"');
  }
  if (warnsOfPreferClose && text(spec, 'trafficDistribution') === 'PreferClose') {
    warnings.push(warningAt('spec.trafficDistribution', '"PreferClose" is deprecated; use "PreferSameZone"'));
  }
  return warnings;
}

interface VirtualPath {
  readonly path: string;
  /** The path, and the source of the file if there are several. */
  readonly description: string;
}

/** Files of a volume with overlapping paths: pkg/api/pod/warnings.go:warningsForOverlappingVirtualPaths. */
function overlapWarnings(volumes: readonly JsonObject[]): Warning[] {
  return volumes.flatMap((volume) => {
    const projected = objectIf(volume, 'projected');
    const given = Object.entries(NAMES).filter(([source]) => objectIf(volume, source) !== undefined);
    return [
      ...given.flatMap(([source, name]) => {
        const of = objectIf(volume, source)!;
        return overlaps(volume, name(of), pathsOf(of, ''));
      }),
      ...(projected === undefined ? [] : projectedWarnings(volume, list(projected, 'sources'))),
    ];
  });
}

const NAMES: { readonly [source: string]: (of: JsonObject) => string } = {
  configMap: (of) => `ConfigMap ${quoted(text(of, 'name'))}`,
  secret: (of) => `Secret ${quoted(text(of, 'secretName') || text(of, 'name'))}`,
  downwardAPI: () => 'DownwardAPI',
};

function projectedWarnings(volume: JsonObject, sources: readonly JsonObject[]): Warning[] {
  const empty = sources.filter((source) => Object.keys(source).length === 0);
  const paths = sources.flatMap((source) => {
    const token = objectIf(source, 'serviceAccountToken');
    if (token !== undefined) return [virtualPath(text(token, 'path'), 'ServiceAccountToken')];
    return Object.entries(NAMES).flatMap(([kind, name]) => {
      const of = objectIf(source, kind);
      return of === undefined ? [] : pathsOf(of, name(of));
    });
  });
  return [
    ...empty.map(() => ({
      field: '',
      message: `volume ${quoted(text(volume, 'name'))} (Projected) has no sources provided`,
    })),
    ...overlaps(volume, 'Projected', paths),
  ];
}

const pathsOf = (source: JsonObject, from: string): VirtualPath[] =>
  list(source, 'items').map((item) => virtualPath(text(item, 'path'), from));

function virtualPath(written: string, from: string): VirtualPath {
  const path = written.replace(linear(/\/+$/), '');
  return { path, description: from === '' ? quoted(path) : `${quoted(path)} (${from})` };
}

function overlaps(volume: JsonObject, source: string, paths: readonly VirtualPath[]): Warning[] {
  const isIn = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);
  return paths.flatMap(({ path, description }, index) =>
    paths
      .slice(0, index)
      .filter((other) => path !== '' && other.path !== '' && (isIn(path, other.path) || isIn(other.path, path)))
      .map((other) => ({
        field: '',
        message: `volume ${quoted(text(volume, 'name'))} (${source}): overlapping paths: ${description} with ${other.description}`,
      })),
  );
}
