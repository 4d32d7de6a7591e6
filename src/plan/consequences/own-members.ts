/** Edits of a StatefulDatabase after which new servers do not join the running ones. */
import { detail, ruleFor } from './rule';
import { type Edit, fileOf, ownEngineOf, variablesOf } from '../own-database';
import type { Consequence } from '../report';

/** The variables by which Sentinels know their servers, and the options of the engine that set them. */
const SENTINEL_NAMES = { PRIMARY_NAME: 'primaryName', SERVICE: 'domain' };

function otherSentinelNames(change: Edit): Consequence | undefined {
  const [before, after] = variablesOf(change);
  const valueOf = (side: typeof before, name: string) => side.get(name)?.value ?? change.name;
  const changed = Object.entries(SENTINEL_NAMES).filter(([name]) => valueOf(before, name) !== valueOf(after, name));
  const options = changed.map(([, option]) => option).join(' and ');
  return changed.length === 0 ? undefined : {
    rule: 'engine-setting',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('members', `${options}: old and new Sentinels do not agree on the servers, and clients ask in vain`),
      detail('instead', `keep ${options}, or restore a backup into a new database`),
    ],
  };
}

function unformedEtcd(change: Edit): Consequence | undefined {
  const [, state] = fileOf(change, 'configuration', 'state');
  const { old, new: wanted } = change;
  return state !== 'new' || old.replicas === 0 || wanted.replicas <= old.replicas ? undefined : {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [
      detail('stuck', 'new servers wait to found a cluster, and do not join the one that runs'),
      detail('instead', 'add isFormed: true to the options of the engine'),
    ],
  };
}

const CHECKS = new Map([['valkey', otherSentinelNames], ['redis', otherSentinelNames], ['etcd', unformedEtcd]]);

export const ownMembers = ruleFor(['updated'], (change) => CHECKS.get(ownEngineOf(change.new) ?? '')?.(change));
