/**
 * A scale-up of Valkey with Sentinel that adds a majority. Servers with PVCs from before a scale-down cannot know that
 * they were removed, so their Sentinels elect one of them if they do not reach the primary.
 */
import { addsServers } from './own-members';
import { handsOver } from './own-scale-down';
import { kubectl } from '../../../advice/kubectl';
import { metadataOf } from '../../../manifest/metadata';
import { nearby } from '../../../manifest/nearby';
import { ordinalsOf } from '../../controller/run';
import { recipe } from '../../recipes/steps';
import { breaks, detail, ordinalClaims } from '../details';
import { ruleFor } from '../rule';
import { releaseClaims } from '../../../advice/release';

export const oldMajority = ruleFor(['updated'], (change) => {
  const { before, after, surroundings } = change;
  if (!addsServers(change) || !handsOver(before) || !handsOver(after)) return undefined;
  const added = ordinalsOf(after).slice(before.replicas);
  // Only objects of a cluster show which PVCs are left. Manifests may declare the PVCs of the running servers.
  const { claims } = nearby(surroundings.before, after.namespace);
  const areKnown = before.problem.whenScaledDelete || claims.some(({ raw }) => metadataOf(raw).uid !== undefined);
  const mayExist = (claim: string): boolean => !areKnown || claims.some(({ name }) => name === claim);
  const returning = added.filter((ordinal) => ordinalClaims(change, [ordinal]).some(mayExist));
  if (2 * returning.length <= after.replicas) return undefined;
  return breaks('members', [
    detail('members', 'with PVCs from before a scale-down, the added servers can elect a second primary'),
    recipe('instead', [
      {
        words: 'before the merge, delete those PVCs if there are any',
        commands: [
          ...(before.guards.deletionProtection === 'off'
            ? []
            : [releaseClaims(after, ordinalClaims(change, returning))]),
          kubectl(after, `delete pvc ${ordinalClaims(change, returning).join(' ')} --ignore-not-found`),
        ],
      },
      { words: 'merge' },
    ]),
  ]);
});
