/** An init container that does not end. */
import { logStep, manualRemedy } from './advice';
import type { CauseRule } from './cause';
import { isLate } from './cause';
import { isOwnWorkload, MIGRATION_GATE } from '../live/own-pods';
import { findContainer, containerText, liveContainers, runsAlike } from '../live/pod';
import { durationText } from '../live/time';

/** An init container may restore data for a while. After this many seconds it more likely waits for something. */
const LONG_INIT = 900;

export const initContainer: CauseRule = (context) => {
  const container = liveContainers(context.pod).find(({ isInit, runsSince }) => isInit && runsSince !== undefined);
  if (container === undefined || !isLate(context, container.runsSince!)) return undefined;
  const running = context.live.now - container.runsSince!;
  // Our own init containers dump, copy and migrate data, which can take hours.
  const mayWork = isOwnWorkload(context.workload) && container.name !== MIGRATION_GATE;
  return {
    id: 'init',
    stage: 'start',
    which: `whose ${containerText(container)} does not end`,
    why:
      `${running > 0 ? `it has run for ${durationText(running)}; ` : ''}only its log knows` +
      ' whether it works or waits',
    evidence: [],
    ...((mayWork || !(running >= LONG_INIT)) && { isUndecided: true }),
    look: logStep(context, container),
    remedy: manualRemedy(`the Service, database or file that ${container.name || 'it'} waits for`),
    persistsIn: (template) => findContainer(template, container.name) !== undefined && runsAlike(container, template),
  };
};
