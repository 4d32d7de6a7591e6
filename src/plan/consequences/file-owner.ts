/** A known server that gets another user than the one who wrote its files. */
import { detail, ruleFor } from './rule';
import { userOf } from '../../images/data-folders';
import { holds } from '../../images/fact';
import { asJson } from '../../manifest/objects';
import { type Store, storesOf } from '../../prove/rules/data-fate';
import { fsGroupOf, nonRootUserOf } from '../../prove/rules/data-mounts';
import { folderMode } from '../../prove/rules/folder-mode';
import { field, podOf } from '../../prove/rules/pods';
import type { Subject } from '../../subject';
import type { Consequence, Detail } from '../report';
import type { UpdatedSet } from '../set-change';

export const fileOwner = ruleFor(['updated'], (change): Consequence | undefined => {
  const {
    old,
    new: wanted,
    surroundings: { before, after },
  } = change;
  // OpenShift chooses the user and the group of a pod.
  if (old.cluster.isOpenShift) return undefined;
  const olds = storesOf(old, before).filter(isKept);
  const [details = refusedMode(change)] = storesOf(wanted, after).flatMap((store) => {
    const previous = olds.find(({ engine }) => engine === store.engine);
    const found = previous && isKept(store) ? otherUser(change, previous, store) : undefined;
    return found === undefined ? [] : [found];
  });
  return details && { rule: 'file-owner', headline: 'BREAKS', fails: true, details };
});

const needsOwner = ({ engine, settings }: Store): boolean =>
  engine.needsOwner !== undefined && holds(engine.needsOwner, settings.everything);

/** If the folders of such a server are not known, as in an image of another maker, its lasting volume counts. */
const isKept = (store: Store): boolean =>
  store.fate === 'kept' || (store.fate === 'not known' && store.holders.length > 0 && needsOwner(store));

/** An entry point that starts as root gives the files to the user of the image. With a script, nobody knows. */
const ownerOf = (set: Subject, { container, facts, start }: Store): number | undefined =>
  nonRootUserOf(set, container) ?? (facts?.startsAsRoot && start === 'entry point' ? userOf(container) : undefined);

function otherUser({ old, new: wanted }: UpdatedSet, from: Store, to: Store): Detail[] | undefined {
  const [owner, user] = [ownerOf(old, from), nonRootUserOf(wanted, to.container)];
  if (owner === undefined || user === undefined || owner === user || mayChangeOwner(wanted, to)) return undefined;
  // With an fsGroup, the kubelet makes the files writable for the new user.
  if (fsGroupOf(wanted) !== undefined && !needsOwner(to)) return undefined;
  const path = to.folders.at(0)?.path ?? to.holders[0].mountPath;
  return [
    detail(
      'data',
      `${to.engine.name} does not start: user ${user} does not own the files in ${path},` +
        ` which user ${owner} wrote`,
    ),
    detail('instead', `write runAsUser: ${owner}, or run chown -R ${user} ${path} as root in an init container`),
  ];
}

/** Whether an init container mounts the data, and can run as root. */
const mayChangeOwner = (set: Subject, { holders }: Store): boolean =>
  (podOf(set).initContainers ?? []).some((container) => {
    const user =
      field(asJson(container), 'securityContext', 'runAsUser') ??
      field(asJson(podOf(set)), 'securityContext', 'runAsUser');
    return !user && container.volumeMounts?.some(({ name }) => holders.some((mount) => mount.name === name));
  });

/** The old pods do not have the finding of hygiene/folder-mode, and the new ones do. */
function refusedMode({ old, new: wanted, surroundings: { before, after } }: UpdatedSet): Detail[] | undefined {
  const [finding] = folderMode.check(wanted, after);
  return finding === undefined || folderMode.check(old, before).length > 0
    ? undefined
    : [detail('data', finding.reason!), detail('instead', finding.advice!)];
}
