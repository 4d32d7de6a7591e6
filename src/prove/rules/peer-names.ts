import { listedVoters } from './members';
import { advertisedPodAddress } from './peer-addresses';
import { type Finding, found } from './pods';
import { renamedDatabase } from './renamed-database';
import type { StaticRule } from './rule';
import { READY_ORDINAL_0 } from '../../cluster/problem';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import type { UnresolvedName } from '../../subject/names';

const id = 'hygiene/peer-names';

/** Why a name does not resolve, and the name to write instead. `names` lists all names with the same cause. */
const WORDS: {
  readonly [why in UnresolvedName['why']]: (name: UnresolvedName, names: string, subject: Subject) => Finding;
} = {
  'no service': ({ written, instead }, names, { name }) => ({
    severity: 'error',
    message: `StatefulSet ${name} looks for ${names}: a pod has its short name only for itself`,
    reason: 'the others know a pod by the Service that serviceName names, so none of them finds it',
    advice: `write ${instead} for ${written}, and so on`,
  }),
  'other service': ({ written, instead, set }, names, { name }) => ({
    severity: 'error',
    message: `StatefulSet ${name} looks for ${names}, which no pod is called`,
    reason:
      `the pods of ${set} have names only under ${instead.split('.')[1]}, their serviceName,` +
      ' whatever other Services select them',
    advice: `write ${instead} for ${written}, and so on`,
  }),
  'other namespace': ({ written, instead, set }, names, { name, namespace }) => ({
    severity: 'error',
    message: `StatefulSet ${name} looks for ${names}, and ${set} is in the namespace ${namespace}`,
    reason: 'a name with a namespace is looked up there and nowhere else',
    advice: `write ${instead} for ${written}, and so on`,
  }),
  'no ordinal': ({ instead, set, isBelow, isPeer }, names, subject) => {
    const { name, problem } = subject;
    if (isBelow) {
      return {
        // If all others wait for this pod, they never start. Otherwise it counts as one lost member.
        severity: isPeer && problem.readiness === READY_ORDINAL_0 ? 'error' : 'warning',
        message: `StatefulSet ${name} looks for ${names}, and the first pod of ${set} is ${instead.split('.')[0]}`,
        reason: 'ordinals.start leaves out the pods below it, and each lookup of them fails',
        advice: `write ordinals.start: 0, or ${instead} for the name`,
      };
    }
    return {
      severity: 'warning',
      message:
        `StatefulSet ${name} looks for ${names}, and the last pod of ${set} is ${instead.split('.')[0]}` +
        (isPeer ? effectOnMajority(subject) : ''),
      reason: 'a member that is listed and never comes counts as lost where members vote, and each lookup of it fails',
      advice: 'list the pods that there are, or write replicas for all that are listed',
    };
  },
};

/** Members that are listed have a vote, also if they never run. Empty if a majority has a pod to spare. */
function effectOnMajority(subject: Subject): string {
  const voters = listedVoters(subject);
  const spare = subject.replicas - (Math.floor(voters / 2) + 1);
  if (voters <= subject.replicas || spare > 0) return '';
  const effect = spare < 0 ? 'there is never a majority' : 'the majority is gone with any one pod, as in each update';
  return `, so ${voters} members vote, ${subject.replicas} run, and ${effect}`;
}

/** Names in the pods, compared with the Services, namespaces and replicas among the files (subject/names). */
export const peerNames: StaticRule = {
  id,
  title: 'the host names that pods use for each other resolve',
  check: (subject, manifests) => [...wrongNames(subject, manifests), ...byAddress(subject, manifests)],
};

/** A renamed database explains all of its unresolved names, and its user cannot write them one by one. */
function wrongNames(subject: Subject, manifests: Manifests): Diagnostic[] {
  const finding = renamedDatabase(subject, manifests);
  if (finding === undefined) return unresolved(subject);
  const renamed = found(id, subject, ['metadata', 'name'], finding);
  return finding.severity === 'error' ? [renamed] : [renamed, ...unresolved(subject)];
}

function byAddress(subject: Subject, manifests: Manifests): Diagnostic[] {
  const advertised = advertisedPodAddress(subject, manifests);
  if (advertised === undefined) return [];
  const { setting, path } = advertised;
  const service = subject.manifest.object.spec.serviceName || 'SERVICE';
  return [
    found(id, subject, path, {
      severity: 'warning',
      message: `the members of StatefulSet ${subject.name} know each other by IP address: ${setting} has the pod's address`,
      reason: 'the members store that address, and a pod that is replaced gets another',
      advice: `write $(POD_NAME).${service} for the host, and define POD_NAME above it from metadata.name. If it already runs, also change the stored address of each member`,
    }),
  ];
}

const unresolved = (subject: Subject): Diagnostic[] =>
  [
    ...Map.groupBy(
      subject.names.unresolved.filter((name) => !isOwnName(subject, name)),
      ({ why, set, isBelow }) => `${why} ${set} ${isBelow}`,
    ).values(),
  ].map((same) => {
    const written = [...new Set(same.map((name) => name.written))];
    return { rule: id, ...WORDS[same[0].why](same[0], listed(written), subject), where: same[0].where() };
  });

/** A pod resolves its own host name, and a single pod has no other. */
const isOwnName = ({ name, replicas }: Subject, { why, written }: UnresolvedName): boolean =>
  why === 'no service' && replicas === 1 && written === `${name}-0`;

/** `a`, `a and b`, or `a, b and 3 more`. */
function listed(names: readonly string[]): string {
  const shown = names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} more`] : names;
  return shown.length === 1 ? shown[0] : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}
