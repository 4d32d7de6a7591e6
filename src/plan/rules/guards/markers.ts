/** Deletions and edits that deletion protection refuses. */
import { toRelease } from './release';
import { kubectl } from '../../../advice/kubectl';
import { PROTECTED_CLAIMS, PROTECTION_LABEL, UNLIST_ANNOTATION } from '../../../manifest/guards/names';
import { entriesIn, isInForce, isMarker, isReleased, protectionBindingsOf } from '../../../manifest/guards/recognize';
import { labelOf } from '../../../manifest/metadata';
import { hasAdmissionPolicies } from '../../../subject/guards';
import type { Applied } from '../../apply/applied';
import type { ObjectChange } from '../../changes/object-change';
import type { Surroundings } from '../../changes/surroundings';
import { command, recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { detail, warning } from '../details';

const refused = (details: readonly Detail[]): Consequence => ({
  rule: 'protected',
  headline: 'REJECTED',
  fails: true,
  details,
});

export function refusedDeletion({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const fate = surroundings.sync.fateOf(applied);
  if (fate === undefined || fate.isDeleted || fate.protectedBy === undefined) return undefined;
  const { kind, name, namespace } = applied.before!;
  const words = 'only to delete it with its data, before the merge:';
  return refused([
    detail(
      'effect',
      'its deletion will be refused by deletion protection: the data stay, and a tool that prunes reports an error',
    ),
    detail('instead', 'keep it in the manifests'),
    kind === 'Namespace'
      ? toRelease(name, 'serviceaccount', fate.protectedBy, words)
      : toRelease(namespace, 'pvc', name, words),
  ]);
}

interface Weakening {
  readonly isRelabelled: boolean;
  readonly unlisted: readonly string[];
}

/** The protection that an update takes from a marker that nobody has released. */
function weakeningOf({ before, after }: Applied): Weakening | undefined {
  if (!before || !after || !isMarker(before) || isReleased(before) || isReleased(after)) return undefined;
  const allowed = [...entriesIn(after), ...[before, after].flatMap((each) => entriesIn(each, UNLIST_ANNOTATION))];
  const unlisted = entriesIn(before).filter((entry) => !allowed.includes(entry));
  const isRelabelled = labelOf(before.raw, PROTECTION_LABEL) !== labelOf(after.raw, PROTECTION_LABEL);
  return isRelabelled || unlisted.length > 0 ? { isRelabelled, unlisted } : undefined;
}

/** The policies from before the merge judge the update. The policy of 1.6.0 allows each update. */
export function isRefusedEdit(applied: Applied, { before, cluster, kubernetes }: Surroundings): boolean {
  if (weakeningOf(applied) === undefined || !hasAdmissionPolicies(kubernetes)) return false;
  const bindings = protectionBindingsOf(before.others, applied.before!);
  return cluster.hasGuardPolicies || bindings.some((each) => isInForce(each) && !each.isOutdated);
}

export function weakenedMarker({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const weakening = weakeningOf(applied);
  if (weakening === undefined) return undefined;
  const { namespace, name } = applied.before!;
  const { isRelabelled } = weakening;
  const unlisted = weakening.unlisted.join(' ');
  const loss = isRelabelled ? `changes the label ${PROTECTION_LABEL}` : `ends the protection of the PVCs ${unlisted}`;
  const instead = detail(
    'instead',
    isRelabelled ? 'keep the label' : `keep ${unlisted} in the annotation ${PROTECTED_CLAIMS}`,
  );
  if (!isRefusedEdit(applied, surroundings)) {
    return warning('guards', [
      detail(
        'guard',
        `this update ${loss}, even if the API server rejects the StatefulSet. Policies of 1.7.0 or later refuse it`,
      ),
      instead,
    ]);
  }
  const unlisting = ['annotate', 'serviceaccount', name, `${UNLIST_ANNOTATION}=${unlisted}`, '--overwrite'];
  return refused([
    detail('effect', `deletion protection will refuse this update, because it ${loss}. The marker stays as it is`),
    instead,
    isRelabelled
      ? toRelease(
          namespace,
          'serviceaccount',
          name,
          'only if the PVCs and their namespace may be deleted, before the merge:',
        )
      : recipe('release', [
          { words: 'only if those PVCs may be deleted afterwards, before the merge:' },
          command(kubectl({ namespace }, unlisting)),
        ]),
  ]);
}
