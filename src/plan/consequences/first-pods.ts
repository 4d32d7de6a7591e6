/** A higher `ordinals.start` removes the first pods for good, and one of them may be the primary of the others. */
import { engineIn } from './members';
import { detail, detailIf, listed, podNames, ruleForRun } from './rule';
import { READY_ORDINAL_0, READY_PREDECESSOR } from '../../cluster/problem';
import type { Subject } from '../../subject';

export const firstPods = ruleForRun(['updated'], ({ name, old, new: wanted, run }) => {
  if (wanted.replicas === 0) return undefined;
  const gone = run.deleted.filter((ordinal) => ordinal < wanted.start);
  const need = gone.length === 0 ? undefined : needFor(old, wanted, gone);
  if (need === undefined) return undefined;
  return {
    rule: 'first-pods',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('needed', `${podNames(name, gone)}: ${need}`),
      ...detailIf(engineIn(wanted)?.oneWriter === true, 'writes', `none if the primary is ${podNames(name, gone)}`),
      detail(
        'instead',
        `write ordinals.start: ${old.start}; or first make another pod the primary, and have the others follow it`,
      ),
    ],
  };
});

/** The reason why the remaining pods need those that are removed. */
function needFor(old: Subject, { names, name }: Subject, gone: readonly number[]): string | undefined {
  const hosts = names.unresolved.flatMap(({ why, written }) =>
    why === 'no ordinal' && gone.some((ordinal) => written.startsWith(`${name}-${ordinal}.`)) ? [written] : [],
  );
  if (hosts.length > 0) return `the other pods still look for ${listed([...new Set(hosts)])}`;
  const { readiness } = old.problem;
  return readiness === READY_ORDINAL_0 || readiness === READY_PREDECESSOR
    ? 'the other pods become ready only after the first one'
    : undefined;
}
