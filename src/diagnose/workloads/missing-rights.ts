/** A Role or RoleBinding of one of our databases that somebody has deleted. Its pods stay ready until one restarts. */
import { inFront } from './in-front';
import { kubectl } from '../../advice/kubectl';
import { typed } from '../../manifest/api/typed';
import type { WrittenObject } from '../../manifest/objects';
import { RECENT } from '../live/clock';
import { listsAll } from '../live/listing';
import { createdAt, isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isOwnWorkload } from '../live/own-pods';
import { hasPatroni } from '../live/patroni';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

export function withMissingRights(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { kind, name, namespace, object, template } = workload;
  const account = template?.serviceAccountName;
  if (object === undefined || account === undefined || kind === 'Job' || isTerminating(object)) return found;
  if (!isOwnWorkload(workload) || !listsAll(live, 'Role') || !listsAll(live, 'RoleBinding')) return found;
  // An apply creates its objects one after the other.
  const isSettled = ({ raw }: WrittenObject): boolean => live.now - createdAt(raw) >= RECENT / 4;
  const isOwn = (each: WrittenObject): boolean => [name, `${name}-growth`].includes(each.name) && isSettled(each);
  const roleOf = ({ raw }: WrittenObject): string => typed(raw, 'RoleBinding').roleRef?.name ?? '';
  const [roles, bindings] = ['Role', 'RoleBinding'].map((each) => live.ofKind(each, namespace));
  const unbound = roles.find((role) => isOwn(role) && !bindings.some((binding) => roleOf(binding) === role.name));
  const dangling = bindings.find(
    (each) => isOwn(each) && roleOf(each) === each.name && !live.find('Role', each.name, namespace),
  );
  const lacking = unbound ?? dangling;
  if (lacking === undefined) return found;

  const creation = [
    'create',
    'rolebinding',
    lacking.name,
    `--role=${lacking.name}`,
    `--serviceaccount=${namespace}:${account}`,
  ];
  const isOfPatroni = hasPatroni(workload) && lacking.name === name;
  // The steps for its pods are about symptoms.
  return inFront(
    live,
    workload,
    { ...found, steps: [] },
    {
      what: `lacks the ${unbound ? 'RoleBinding' : 'Role'} ${lacking.name}, so the API server refuses its pods`,
      why: isOfPatroni
        ? ['no standby can take over, and the primary stops taking writes when any server restarts']
        : [],
      steps: [
        unbound
          ? {
              first: 'apply the manifests again. If they are not at hand:',
              commands: [kubectl(workload, creation)],
              cost: 'restarts no pod',
            }
          : { words: 'apply the manifests again' },
      ],
    },
  );
}
