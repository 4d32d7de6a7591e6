/** A known server that gets another user than the one who wrote its files. */
import { serverRule } from '../rule';
import { userOf } from '../../../images/data-folders';
import { holds } from '../../../images/fact';
import { type Store, storesOf } from '../../../prove/rules/data-fate';
import { fsGroupOf, nonRootUserOf } from '../../../prove/rules/data-mounts';
import { folderMode } from '../../../prove/rules/folder-mode';
import { podOf, preparingContainers } from '../../../prove/rules/pods';
import type { Pods } from '../../../subject/pods';
import type { ServerChange } from '../../changes/server-change';
import type { Detail } from '../../report';
import { detail } from '../details';
import { inConstructWords } from '../../../subject/construct-words';

export const fileOwner = serverRule(['updated'], (change) => {
  // OpenShift chooses the user and the group of a pod.
  if (change.before.cluster.isOpenShift) return undefined;
  const details = findOtherUser(change) ?? refusedMode(change);
  return details && { rule: 'file-owner', headline: 'BREAKS', fails: true, details };
});

const needsOwner = ({ engine, settings }: Store): boolean =>
  engine.needsOwner !== undefined && holds(engine.needsOwner, settings.everything);

/** If the folders of such a server are not known, as in an image of another maker, its lasting volume counts. */
const isKept = (store: Store): boolean =>
  store.fate === 'kept' || (store.fate === 'not known' && store.holders.length > 0 && needsOwner(store));

/** An entry point that starts as root gives the files to the user of the image. With a script, nobody knows. */
const ownerOf = (set: Pods, { container, facts, start }: Store): number | undefined =>
  nonRootUserOf(set, container) ?? (facts?.startsAsRoot && start === 'entry point' ? userOf(container) : undefined);

function otherUser({ before, after }: ServerChange, from: Store, to: Store): Detail[] | undefined {
  const owner = ownerOf(before, from);
  const user = nonRootUserOf(after, to.container);
  if (owner === undefined || user === undefined || owner === user || mayChangeOwner(after, to)) return undefined;
  // With an fsGroup, the kubelet makes the files writable for the new user.
  if (fsGroupOf(after) !== undefined && !needsOwner(to)) return undefined;
  const path = to.folders.at(0)?.path ?? to.holders[0].mountPath;
  return [
    detail(
      'data',
      `${to.engine.name} does not start: user ${user} does not own the files in ${path},` +
        ` which user ${owner} wrote`,
    ),
    detail(
      'instead',
      inConstructWords(
        after,
        `write runAsUser: ${owner}, or run chown -R ${user} ${path} as root in an init container`,
      ),
    ),
  ];
}

/** Whether an init container mounts the data, and can run as root. */
const mayChangeOwner = (set: Pods, { holders }: Store): boolean =>
  preparingContainers(set).some((container) => {
    const user = container.securityContext?.runAsUser ?? podOf(set).securityContext?.runAsUser;
    return !user && container.volumeMounts?.some(({ name }) => holders.some((mount) => mount.name === name));
  });

function findOtherUser(change: ServerChange): Detail[] | undefined {
  const { before, after, surroundings } = change;
  const oldStores = storesOf(before, surroundings.before).filter(isKept);
  for (const store of storesOf(after, surroundings.after).filter(isKept)) {
    const oldStore = oldStores.find(({ engine }) => engine === store.engine);
    const details = oldStore && otherUser(change, oldStore, store);
    if (details !== undefined) return details;
  }
  return undefined;
}

/** The old pods do not have the finding of hygiene/folder-mode, and the new ones do. */
function refusedMode({ before, after, surroundings }: ServerChange): Detail[] | undefined {
  const [finding] = folderMode.check(after, surroundings.after);
  if (finding === undefined || folderMode.check(before, surroundings.before).length > 0) return undefined;
  return [detail('data', finding.reason!), detail('instead', finding.advice!)];
}
