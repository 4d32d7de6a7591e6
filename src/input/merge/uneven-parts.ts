/** A chart or a remote base that was not read, and that only one version of a unit has. */
import { type Group, relativeName } from './groups';
import type { GroupResult } from './read-group';
import type { Diagnostic } from '../../manifest/diagnostic';
import { allObjects, kindAndName, mapLists, type WrittenObject } from '../../manifest/objects';
import type { UnitVersion } from '../../plan/units/unit';
import { listed } from '../../report/plan/not-checked';
import { notEvaluated } from '../units/left-out';
import type { Gap } from '../units/repository-files';

export interface UnevenParts {
  /** The old objects that can be compared. Absent if the new version cannot be built. */
  readonly before?: UnitVersion;
  /** Each makes the plan inconclusive. */
  readonly findings: readonly Diagnostic[];
  readonly hidesRemovals?: boolean;
}

const partsOf = ({ gaps }: GroupResult): Gap[] =>
  gaps.filter(({ role, cause }) => role === 'objects' && cause !== 'plugin');

/** The address of a remote base has its version, so remote bases are only counted. */
const keyOf = ({ cause, reference }: Gap): string => (cause === 'remote' ? cause : reference);

function onlyIn(version: GroupResult, other: GroupResult): Gap[] {
  const [parts, others] = [partsOf(version), partsOf(other)];
  const countIn = (all: readonly Gap[], part: Gap): number => all.filter((each) => keyOf(each) === keyOf(part)).length;
  const surplus = parts.filter((part) => countIn(parts, part) > countIn(others, part));
  const unmatched = surplus.filter((part) => !others.some(({ reference }) => reference === part.reference));
  return unmatched.length > 0 ? unmatched : surplus;
}

const namesOf = (parts: readonly Gap[]): string => listed(parts.map(({ reference }) => reference.split('\n')[0]));

const BY_HAND = 'add --fetch, or build both versions and compare the files: plan OLD NEW';

/** The other objects of the unit are still compared. Undefined if both versions lack the same parts. */
export function withUnevenParts(group: Group, before: GroupResult, after: GroupResult): UnevenParts | undefined {
  const [removed, added] = [onlyIn(before, after), onlyIn(after, before)];
  if (removed.length + added.length === 0) return undefined;
  const unit = relativeName(group.side, group.units[0]);
  const finding = ({ file }: Gap, name: string, because: string, advice = BY_HAND): Diagnostic => ({
    ...notEvaluated(name, because, advice),
    where: { file, line: 1, column: 1 },
  });
  const missing = after.gaps.find(({ cause }) => cause === 'missing');
  if (missing !== undefined) {
    const because = 'one version lacks a part that the other has';
    return { findings: [finding(missing, unit, because, 'see the parts that are left out')] };
  }
  // A file that the old version lacked had no objects in the cluster.
  const unread = removed.filter(({ cause }) => cause !== 'missing');
  const findings = unread.slice(0, 1).map((first) => {
    const because = 'the objects that go with it were not read, may have data, and may be the objects that look new';
    return finding(first, `the removal of ${namesOf(unread)}`, because);
  });
  const kept = new Set(allObjects(after.input!.manifests).map(identityOf));
  const gone = allObjects(before.input!.manifests).filter((object) => !kept.has(identityOf(object)));
  const old = unread.length > 0 ? withNewObjects(before.input!, after.input!) : before.input!;
  if (added.length === 0 || gone.length === 0) return { before: old, findings };
  const manifests = mapLists(old.manifests, (objects) => objects.filter((each) => kept.has(identityOf(each))));
  const titles = listed([...gone.filter(holdsData), ...gone.filter((each) => !holdsData(each))].map(kindAndName));
  const because = `${titles} ${gone.length > 1 ? 'are' : 'is'} removed, unless ${namesOf(added)} has the same, which was not read`;
  return {
    before: { ...old, manifests },
    findings: [...findings, finding(added[0], `a part of ${unit === '.' ? 'the change' : unit}`, because)],
    hidesRemovals: true,
  };
}

/** The part that goes may have had the objects that look new, with other contents. So they get no verdict. */
function withNewObjects(before: UnitVersion, after: UnitVersion): UnitVersion {
  const known = new Set(allObjects(before.manifests).map(identityOf));
  const manifests = mapLists(before.manifests, (objects, list) => [
    ...objects,
    ...after.manifests[list].filter((object) => !known.has(identityOf(object))),
  ]);
  return { ...before, manifests };
}

const identityOf = (object: WrittenObject): string => `${object.namespace} ${kindAndName(object)}`;

const holdsData = ({ kind }: WrittenObject): boolean => /^(?:PersistentVolume|Namespace$|StatefulSet$)/.test(kind);
