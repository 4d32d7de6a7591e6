/** The known reasons of a crash, from the termination message, the node and the earlier template. */
import { manualRemedy, templateChange, templatePatch } from './advice';
import type { ExistingPod, Explained } from './cause';
import { securityOf, userOf } from './container-user';
import { architectureOf, architectureRemedy, workingArchitectures } from './node-faults';
import { hasReadyTwin } from './probes';
import { upgradeProblem } from '../../images/upgrades';
import { same } from '../../manifest/compare';
import { podSpec } from '../../manifest/workloads';
import { databaseOfTask } from '../../subject/database/parts';
import { templateBefore } from '../live/history';
import { isServerSet } from '../live/own-pods';
import type { LiveContainer } from '../live/pod';
import { findContainer, containerText, nodeNameOf, runsAlike } from '../live/pod';
import { secondsIn } from '../live/time';
import { FATAL_LINES, WRONG_SETTING } from '../messages/server-logs';

type Explanation = (context: ExistingPod, container: LiveContainer) => Explained | undefined;

/** The table of engines knows which versions cannot use each other's data. */
const otherVersion: Explanation = (context, container) => {
  const { name, image } = container;
  const before = findContainer(templateBefore(context), name)?.image ?? '';
  const problem = hasReadyTwin(context) ? undefined : upgradeProblem(before, image);
  if (problem === undefined || context.claims.length === 0) return undefined;
  return {
    id: 'version',
    which: `whose image ${image} cannot use the data of ${before}`,
    why: `${problem.why}; ${problem.instead}`,
    remedy: templateChange(context.workload, {
      words: `the image ${before} again`,
      command: (target) => ['set', 'image', target, `${name}=${before}`],
      cost: 'goes back to the version that wrote the data',
      container: name,
    }),
    persistsIn: (template) => upgradeProblem(before, findContainer(template, name)?.image ?? '') !== undefined,
    prefersUndo: true,
  };
};

export const terminationMessage = ({ ended = {} }: LiveContainer): string => ended.message ?? '';

/** Runtimes report a program for another processor as exit code 1 or 255, at once. */
const otherArchitecture: Explanation = (context, container) => {
  const { ended = {} } = container;
  const own = architectureOf(context, context.pod);
  const working = workingArchitectures(context);
  const endsAtOnce = secondsIn(ended.finishedAt) - secondsIn(ended.startedAt) <= 1;
  const isOddOne = own !== undefined && working.length > 0 && !working.includes(own);
  if (!/exec format error/.test(terminationMessage(container)) && !(isOddOne && endsAtOnce)) return undefined;
  return {
    id: 'architecture',
    which:
      `whose ${containerText(container)} ends at once on the ${own === undefined ? '' : `${own} `}node` +
      ` ${nodeNameOf(context.pod)}`,
    why:
      `${isOddOne ? `the same image runs on ${working[0]}; ` : ''}"exec format error" in the log means that it is` +
      ' built for another architecture',
    ...architectureRemedy(context, container),
  };
};

export const FULL_VOLUME = /no space left on device|disk (?:is )?full|\benospc\b/i;

const fullVolume: Explanation = ({ claims, pod }, container) => {
  if (!FULL_VOLUME.test(terminationMessage(container)) || claims.length === 0) return undefined;
  const otherwise = databaseOfTask(pod, 'backup') === undefined ? '' : ', or lower keep in backup';
  return {
    id: 'full-volume',
    which: `whose ${containerText(container)} crashes because its volume is full`,
    remedy: manualRemedy(
      `more space: raise spec.resources.requests.storage of the PVC ${claims.join(', ')}${otherwise}`,
    ),
    persistsIn: undefined,
  };
};

const wrongSetting: Explanation = ({ workload, name }, container) => {
  if (!isServerSet(workload) || !WRONG_SETTING.test(terminationMessage(container))) return undefined;
  return {
    id: 'setting',
    which: 'whose server refuses a setting',
    remedy: manualRemedy(`correct that setting in the options of the engine, and apply it; then delete ${name}`),
  };
};

/** A new volume belongs to root, unless the pod has an fsGroup. */
const wrongUser: Explanation = (context, container) => {
  const spec = podSpec(context.pod);
  const security = securityOf(spec, container.name);
  const isDenied = /permission denied|operation not permitted|wrong ownership|AccessDenied|not writable/i;
  if (!isDenied.test(terminationMessage(container)) || context.claims.length === 0) return undefined;
  const user = (security.runAsUser ?? 0) || userOf(container);
  return {
    id: 'user',
    which: `whose ${containerText(container)} crashes because its user may not write to a file`,
    remedy: templateChange(context.workload, {
      words: 'a securityContext with the runAsUser and fsGroup that own the data',
      ...(user !== undefined &&
        security.fsGroup === undefined && {
          command: templatePatch({ securityContext: { fsGroup: user, fsGroupChangePolicy: 'OnRootMismatch' } }),
          cost: `gives all files of the volumes to the group ${user}`,
        }),
    }),
    persistsIn: (template) => same(securityOf(template, container.name), security) && runsAlike(container, template),
    prefersUndo: true,
  };
};

/** A mount stays behind when its server or its FUSE process goes away. */
const BROKEN_MOUNT = /creating mount source path|transport endpoint is not connected|stale (?:NFS )?file handle/i;

const brokenMount: Explanation = ({ name }, container) => {
  if (!BROKEN_MOUNT.test(terminationMessage(container))) return undefined;
  return {
    id: 'broken-mount',
    which: `whose ${containerText(container)} cannot use a volume: its mount on the node is broken`,
    why: 'the template needs no change, and a restart of the container keeps the mount',
    look: undefined,
    remedy: manualRemedy(`see that the storage and its driver work; then delete ${name}, so that it is mounted again`),
    persistsIn: undefined,
  };
};

const wrongCommand: Explanation = (context, container) => {
  if (container.ended?.reason === 'StartError' || container.ended?.reason === 'ContainerCannotRun') {
    return {
      which: `whose ${containerText(container)} cannot be started`,
      look: undefined,
      remedy: templateChange(context.workload, { words: 'a container without this error' }),
      prefersUndo: true,
    };
  }
  return undefined;
};

const fatalLine: Explanation = (context, container) => {
  const line = FATAL_LINES.find(({ pattern }) => pattern.test(terminationMessage(container)));
  if (line === undefined) return undefined;
  return {
    which: `whose server ${line.cause}`,
    remedy: manualRemedy(line.remedy),
    ...(!hasReadyTwin(context) && { prefersUndo: true }),
  };
};

export const EXPLANATIONS: readonly Explanation[] = [
  fullVolume,
  wrongSetting,
  brokenMount,
  wrongUser,
  otherArchitecture,
  wrongCommand,
  otherVersion,
  fatalLine,
];
