/** A higher `ordinals.start` removes the first pods for good, and one of them may be the primary of the others. */
import { engineIn } from './members';
import { ruleForRun } from '../rule';
import { READY_ORDINAL_0, READY_PREDECESSOR } from '../../../cluster/problem';
import type { Subject } from '../../../subject';
import { detail, detailIf, listed, listPods } from '../details';

export const firstPods = ruleForRun(['updated'], ({ name, before, after, run }) => {
  if (after.replicas === 0) return undefined;
  const gone = run.deleted.filter((ordinal) => ordinal < after.start);
  const need = gone.length === 0 ? undefined : needFor(before, after, gone);
  if (need === undefined) return undefined;
  return {
    rule: 'first-pods',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('needed', `${listPods(name, gone)}: ${need}`),
      ...detailIf(engineIn(after)?.oneWriter === true, 'writes', `none if the primary is ${listPods(name, gone)}`),
      detail(
        'instead',
        `write ordinals.start: ${before.start}; or first make another pod the primary, and have the others follow it`,
      ),
    ],
  };
});

/** The reason why the remaining pods need those that are removed. */
function needFor(before: Subject, { names, name }: Subject, gone: readonly number[]): string | undefined {
  const hosts = names.unresolved.flatMap(({ why, written }) =>
    why === 'no ordinal' && gone.some((ordinal) => written.startsWith(`${name}-${ordinal}.`)) ? [written] : [],
  );
  if (hosts.length > 0) return `the other pods still look for ${listed([...new Set(hosts)])}`;
  const { readiness } = before.problem;
  if (readiness !== READY_ORDINAL_0 && readiness !== READY_PREDECESSOR) return undefined;
  return 'the other pods become ready only after the first one';
}
