/** Services that a StatefulSet needs, and that do not exist or lead nowhere. Open connections last, so at first nothing fails. */
import { kubectl, patched, shellWord } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { typed } from '../../manifest/api/typed';
import { labelsOf, objectName } from '../../manifest/metadata';
import { setSpec } from '../../manifest/workloads';
import { isDatabase } from '../../subject/database';
import { declaredSet } from '../live/declared';
import { listsServices } from '../live/listing';
import { createdAt, isTerminating } from '../live/metadata';
import { RECENT } from '../live/clock';
import type { LiveObjects } from '../live/objects';
import { hasPatroni, isPatroniPrimary } from '../live/patroni';
import { isReady } from '../live/pod';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { inFront } from './in-front';

export function withMissingServices(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { kind, name, namespace, object: set, pods } = workload;
  if (kind !== 'StatefulSet' || set === undefined || pods.length === 0 || !listsServices(live)) return found;
  // An apply creates its objects one after the other.
  if (isTerminating(set) || live.now - createdAt(set) < RECENT / 4) return found;
  const exists = (service: string): boolean => live.find('Service', service, namespace) !== undefined;
  const { serviceName = '' } = setSpec(set);
  if (serviceName !== '' && !exists(serviceName) && usesPodNames(live, workload)) {
    return inFront(live, workload, found, {
      what: `lacks its headless Service ${serviceName}, so the names of its pods do not resolve`,
      why: ['open connections go on, but after a restart or a failover no pod finds the others'],
      steps: [creation(workload, serviceName)],
    });
  }
  if (!hasPatroni(workload) || !exists(serviceName)) return found;
  if (exists(`${name}-read-write`)) return withEditedSelector(live, workload, found);
  return inFront(live, workload, found, {
    what: `lacks the Service ${name}-read-write, through which clients reach the primary`,
    steps: [{ words: 'apply the manifests again' }],
  });
}

/** An apply does not remove a label that somebody has added to a selector. */
function withEditedSelector(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const service = `${workload.name}-read-write`;
  const primary = workload.pods.filter(isReady).find(isPatroniPrimary);
  const { selector = {} } = typed(live.find('Service', service, workload.namespace), 'Service').spec ?? {};
  const labels = labelsOf(primary ?? {});
  const wrong = Object.keys(selector).filter((key) => selector[key] !== labels[key]);
  if (primary === undefined || wrong.length === 0) return found;
  const corrected = Object.fromEntries(wrong.map((key) => [key, labels[key] ?? null]));
  return inFront(live, workload, found, {
    what: `takes no writes, because the Service ${service} does not select its primary ${objectName(primary)}`,
    why: [`the selector asks for ${wrong.map((key) => `${key}=${selector[key]}`).join(', ')}, which that pod lacks`],
    steps: [
      {
        first: 'make sure that nobody keeps the clients away on purpose',
        commands: [patched(workload, 'service', service, { spec: { selector: corrected } })],
        cost: 'clients reach the primary again; if the manifests have that selector, correct them too',
      },
    ],
  });
}

/** Many StatefulSets name a Service that never existed, and need none. */
function usesPodNames(live: LiveObjects, workload: Workload): boolean {
  const { subject } = declaredSet(live, workload) ?? {};
  return subject !== undefined && (isDatabase(subject) || subject.names.usesGoverning);
}

function creation(workload: Workload, name: string): Step {
  const selector = setSpec(workload.object).selector?.matchLabels;
  if (selector === undefined || workload.operator !== undefined) return { words: 'apply the manifests again' };
  const spec = { clusterIP: 'None', publishNotReadyAddresses: true, selector };
  const service = JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata: { name }, spec });
  return {
    first: 'apply the manifests again. If they are not at hand:',
    commands: [`echo ${shellWord(service)} | ${kubectl(workload, ['apply', '-f', '-'])}`],
    cost: 'restarts no pod; the next apply adds the ports and labels',
  };
}
