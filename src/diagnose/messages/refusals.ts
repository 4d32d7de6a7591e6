/** Answers to the API server's refusals of an update, from the field that the message or its difference names. */
import { kubectl } from '../../advice/kubectl';
import type { Findings } from '../report';
import { linear } from '../../manifest/linear';

/** A field with a line in the difference. A value is absent if its line is, or if it has several. */
interface Change {
  readonly field: string;
  readonly removed?: string;
  readonly added?: string;
}

/** A mark of a changed line, with the field and the value after it; or the field of an unchanged line. */
const TOKEN =
  /(?<=\s)([-+])\s+(?:"?([A-Z]\w+)"?:\s+(?:&?"([^"]*)"|(nil|null)\b)?)?|\b([A-Z]\w+)"?:\s+(?:&?[\w.[\]]*\{|\[)/g;

/**
 * Reads the output of go-cmp, or the unified difference of JSON that newer API servers print. Tools that quote a
 * message escape its line ends, or replace them by spaces.
 */
function changesIn(message: string): Change[] {
  const difference = /(?:core\.\w+\{|@@ ).*/s.exec(message)?.[0] ?? '';
  const plain = difference
    .replace(linear(/\\+(?:[nt]|u00a0)/g), ' ')
    .replace(linear(/\\+"/g), '"')
    .replace(/@@.*?@@/g, '');
  const changes = new Map<string, Change>();
  let enclosing: string | undefined;
  for (const [, mark, own, text, nothing, opened] of plain.matchAll(TOKEN)) {
    enclosing = opened ?? enclosing;
    const name = own ?? enclosing;
    if (mark === undefined || name === undefined) continue;
    const field = name.replace(/^[A-Z]+?(?=[A-Z][a-z]|$)|^[A-Z]/, (start) => start.toLowerCase());
    const value = nothing === undefined ? text : '';
    changes.set(field, { field, ...changes.get(field), [mark === '-' ? 'removed' : 'added']: value });
  }
  return [...changes.values()];
}

/** The cluster fills these in, so an empty value is the manifest's. Older API servers print it on the line with `-`. */
const FILLED = ['storageClassName', 'volumeName'];
const SIZE = ['resources', 'requests', 'format'];

function keeping({ field, removed, added }: Change): { readonly why: readonly string[]; readonly instead: string } {
  if (removed === undefined || added === undefined) return { why: [], instead: `the old ${field}` };
  if (FILLED.includes(field) && (removed === '' || added === '')) {
    const value = removed || added;
    return {
      why: [`the PVC has ${field} ${value}, which the cluster may have filled in, and the update would clear it`],
      instead: `${field}: ${value}`,
    };
  }
  const why = [`the update would change ${field} from ${removed || 'none'} to ${added || 'none'}`];
  return { why, instead: `the old ${field}` };
}

const NEW_CLAIM = 'copy the data to a new PVC; deleting this one can delete them';

export function refusedClaim(message: string): Findings {
  if (/can be resized|less than/.test(message)) {
    return {
      state: 'STUCK',
      what: 'is not updated: a PVC can only grow, and only if its class has allowVolumeExpansion',
      steps: [{ words: `take the change back, or ${NEW_CLAIM}` }],
    };
  }
  const changes = changesIn(message);
  const fixed = changes.filter(({ field }) => !SIZE.includes(field));
  if (fixed.length === 0) {
    return {
      state: 'STUCK',
      what: `is not updated: ${changes.length > 0 ? 'its resources' : 'a field of its spec'} cannot be changed`,
      why: [
        'only the requested size can, and only once the PVC is bound',
        ...(changes.length > 0 ? [] : ['the lines below this error name the field: paste them too']),
      ],
      steps: [{ words: `take the change back, or ${NEW_CLAIM}` }],
    };
  }
  const kept = fixed.map(keeping);
  return {
    state: 'STUCK',
    what: `is not updated: its ${fixed.map(({ field }) => field).join(' and ')} cannot be changed`,
    why: kept.flatMap(({ why }) => why),
    steps: [
      { words: `write ${kept.map(({ instead }) => instead).join(' and ')} in the manifest, and apply it again` },
      { words: `if the change is meant, ${NEW_CLAIM}` },
    ],
  };
}

/** @param field absent if the message does not name it */
export const refusedSet = (name: string, namespace: string, field?: string): Findings => ({
  state: 'STUCK',
  what: `is not updated: ${field ?? 'the change touches a field that'} cannot be changed`,
  why: [
    field === undefined
      ? 'that is volumeClaimTemplates, serviceName, podManagementPolicy or selector; the pods are untouched'
      : 'the pods are untouched',
  ],
  steps: [
    {
      words:
        `${field ? '' : 'find the field with cdk8s-stateful plan OLD NEW, and '}take that change back if` +
        ' it is not meant',
    },
    {
      first: 'if it is meant, make sure that the selector and the names of the volumeClaimTemplates stay the same',
      commands: [kubectl({ namespace }, ['delete', 'statefulset', name, '--cascade=orphan'])],
      cost: 'its pods and PVCs stay; PVCs that exist keep their size and class',
    },
    { words: `apply ${name} again, or repeat the upgrade` },
  ],
});

const DELETION: { readonly [kind: string]: string } = {
  PersistentVolume: 'create another PersistentVolume; deleting this one can delete its data',
  ...Object.fromEntries(
    ['Pod', 'Deployment', 'DaemonSet', 'ReplicaSet', 'Job'].map((kind) => [
      kind,
      `delete the ${kind}, which stops its ${kind === 'Pod' ? 'containers' : 'pods'}, and apply it again`,
    ]),
  ),
};

/** @param path the field of the message, such as `spec`. The difference may name fields within it */
export function refusedObject(kind: string, path: string, message: string): Findings {
  const changes = changesIn(message);
  const fields = changes.length === 0 ? path : `${changes.map(({ field }) => field).join(' and ')} in ${path}`;
  const otherwise = Object.hasOwn(DELETION, kind) ? DELETION[kind] : `delete the ${kind}, and apply it again`;
  return {
    state: 'STUCK',
    what: `is not updated: ${fields} cannot be changed`,
    why: changes.flatMap((change) => keeping(change).why),
    steps: [{ words: `keep the old ${fields}; or else ${otherwise}` }],
  };
}
