import { typed } from '../../manifest/api/typed';
import type { LabelSelector } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';

/** One without a text is left out. */
export type Fact = readonly [label: string, text: string | number | undefined];

const pairs = (map: object = {}): string =>
  Object.entries(map)
    .map((entry) => entry.join('='))
    .join(', ');

/** The names of Jobs end with a checksum of their pods. */
const withoutChecksum = (job: string): string => job.replace(/-[\da-f]{8}$/, '-*');

export const titleOf = ({ kind, name, namespace }: WrittenObject): string =>
  `${kind} ${namespace}/${kind === 'Job' ? withoutChecksum(name) : name}`;

/** An object of any other kind has only its name. */
export function factsOfObject({ kind, raw }: WrittenObject): Fact[] {
  switch (kind) {
    case 'Service': {
      const { type = 'ClusterIP', clusterIP, ports = [] } = typed(raw, kind).spec ?? {};
      return [[clusterIP === 'None' ? 'headless' : type, ports.map(({ port }) => port).join(', ')]];
    }
    case 'PersistentVolumeClaim':
      return [['requests', pairs(typed(raw, kind).spec?.resources?.requests)]];
    case 'PodDisruptionBudget': {
      const { minAvailable, maxUnavailable } = typed(raw, kind).spec ?? {};
      return Object.entries({ minAvailable, maxUnavailable });
    }
    case 'NetworkPolicy':
      return admittedBy(raw);
    default:
      return [];
  }
}

function admittedBy(policy: JsonObject): Fact[] {
  const rules = typed(policy, 'NetworkPolicy').spec?.ingress ?? [];
  return rules.map(({ from = [], ports = [] }) => {
    const peers = from.map(({ ipBlock, podSelector, namespaceSelector }) => {
      const pods = ipBlock?.cidr ?? selectorText(podSelector);
      return namespaceSelector ? `${pods} in namespaces: ${selectorText(namespaceSelector)}` : pods;
    });
    const numbers = ports.map(({ port = 'any', endPort }) => (endPort ? `${port}-${endPort}` : port));
    return ['admits', `to ${numbers.join(', ') || 'all ports'}: ${peers.join('; ') || 'everybody'}`];
  });
}

function selectorText({ matchLabels, matchExpressions = [] }: LabelSelector = {}): string {
  const labels = pairs(matchLabels).replace(/(app\.)?kubernetes\.io\//g, '');
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => [key, operator, ...values].join(' '));
  return [labels, ...expressions].filter(Boolean).join(', ') || 'all';
}
