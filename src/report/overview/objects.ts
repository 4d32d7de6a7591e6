import { type Fact, pairs } from './workloads';
import { typed } from '../../manifest/api/typed';
import type { LabelSelector } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';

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
    case 'Role':
    case 'ClusterRole':
      return rightsOf(raw);
    case 'ConfigMap':
      return accountsIn(typed(raw, kind).data?.declared);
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

function rightsOf(role: JsonObject): Fact[] {
  const { rules = [] } = typed(role, 'Role');
  return rules.map(({ verbs = [], resources = [], resourceNames = ['all'] }) => {
    const names = resources.includes('jobs') ? resourceNames.map(withoutChecksum) : resourceNames;
    return ['may', `${verbs.join(', ')} ${resources.join(', ')}: ${names.join(', ')}`];
  });
}

/** @param declared the file that constructs/toolkit/logins/declared.sh describes. Each login has a grant */
function accountsIn(declared = ''): Fact[] {
  const lines = declared.split('\n').map((line) => line.split('\t'));
  return lines.filter(([kind]) => kind !== 'login').map(([kind, ...fields]) => [kind, fields.join(' ')]);
}
