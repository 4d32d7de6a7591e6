/** A primary under Patroni that has no synchronous standby. It stays ready, whether its commits wait or not. */
import { isAtRest } from './availability';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { objectName } from '../../manifest/metadata';
import { readForm } from '../../prove/losses/forms';
import { readOnlyStep } from '../causes/advice';
import { declaredSet } from '../live/declared';
import { isFirstStart } from '../live/first-start';
import { isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasPatroni, isPatroniPrimary, isStrict, synchronousStandbys } from '../live/patroni';
import { isReady } from '../live/pod';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

const WAITING = {
  what: 'has no synchronous standby, so its commits wait',
  why: 'the commits go on by themselves as soon as a standby has caught up',
};

const ALONE = {
  what: 'has no synchronous standby, and commits alone',
  why: 'only the primary has the latest commits: synchronous_mode_strict is off until a standby is synchronous again',
};

const commitAlone = (patronictl: string): Step => ({
  first: 'check that no standby can return in time',
  commands: [`${patronictl} edit-config --force --set synchronous_mode_strict=false`],
  cost: 'the primary commits alone until a standby is synchronous again. If its volume is lost before, so are those commits',
});

export function withLonePrimary(live: LiveObjects, workload: Workload, found: Findings): Findings {
  if (live.applied.length > 0 || !hasPatroni(workload) || synchronousStandbys(live, workload)?.length !== 0)
    return found;
  const primary = workload.pods.find((pod) => isPatroniPrimary(pod) && isReady(pod) && !isTerminating(pod));
  const strict = isStrict(live, workload);
  if (primary === undefined || strict === undefined) return found;
  if (found.state === 'MOVES' && isFirstStart(live, workload)) return found;
  const declared = declaredSet(live, workload);
  const form = declared && readForm(declared.subject, declared.manifests);
  // The program lets no commit wait, or accepts a primary that is alone.
  if (form?.unreplicated || (!strict && !form?.needsStandby)) return found;

  const { what, why } = strict ? WAITING : ALONE;
  const patronictl = `${kubectl(workload, ['exec', objectName(primary), '-c', 'postgresql'])} -- patronictl`;
  const { steps = [], proof } = found;
  const amended = {
    ...found,
    // The steps that bring a standby back lose nothing, so they come first.
    steps: [
      ...(steps.length > 0 && found.state !== 'HELD' ? steps : [readOnlyStep(`${patronictl} list`)]),
      ...(strict ? [commitAlone(patronictl)] : []),
    ],
    proof: proof && { states: proof.states, everyOrder: proof.everyOrder },
  };
  // The cause stays in the first line. A database that is getting its first standbys commits alone, too.
  if (found.state === 'STUCK' || (found.state === 'MOVES' && !strict))
    return { ...amended, why: [...(found.why ?? []), `it ${what}`, why] };
  return {
    ...amended,
    state: found.state !== 'MOVES' && workload.pods.every((pod) => isAtRest(live, pod)) ? 'STUCK' : 'UNDECIDED',
    what,
    why: [
      `${why}; after a switchover or a restart, ask again in a minute`,
      ...(found.state === 'SETTLED' ? [] : [`it ${found.what}`]),
      ...(found.why ?? []),
    ],
  };
}
