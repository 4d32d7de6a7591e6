/** The guards that a database has without asking, and the objects around it that no tool may prune. */
import { ApiObject } from 'cdk8s';
import { isDeclaredDisposable } from '../../manifest/metadata';
import type { StatefulDatabaseProps } from '../model/stateful-database-props';
import { beforeSynthesis, whenFound } from '../render/late-objects';
import { keepFromPruning } from '../render/kept';
import { renderedWithoutEdits } from '../render/phases';
import { isDisposable } from '../tasks/founding-record';
import { addDefaultGuards, allowUnlisting, deletesClaims, dropDefaultProtection, type Guard } from '../workload/guards';
import type { StatefulWorkload } from '../workload/stateful-workload';

export function guardDatabase(workload: StatefulWorkload, props: StatefulDatabaseProps): void {
  const { order, deletionProtection } = props.guards ?? {};
  const needsData = !(props.mayStartEmpty ?? isDisposable(props, props.backups !== undefined));
  const keepsClaims = !props.claim?._isEphemeral && !deletesClaims(props);
  const unasked: Guard[] = [];
  if (needsData && order === undefined) unasked.push('order');
  if (needsData && keepsClaims && deletionProtection === undefined) unasked.push('deletionProtection');
  addDefaultGuards(workload, unasked);

  const set = ApiObject.of(workload);
  const { namespace } = set.metadata;
  const isDeclared = (): boolean => isDeclaredDisposable({ metadata: set.metadata.toJson() });
  beforeSynthesis(workload, () => isDeclared() && dropDefaultProtection(set));

  const backups = props.backups?._inClaim?.claim.name;
  // The servers of a search engine mount the PVC that they restore from.
  const spec = props.initialData?._spec;
  const source = spec && 'claim' in spec ? spec.claim?.name : undefined;
  if (source !== undefined && source !== backups) allowUnlisting(set, source);
  if (backups !== undefined)
    whenFound(set, { kind: 'PersistentVolumeClaim', name: backups, namespace }, keepFromPruning);
  if (namespace === undefined || !(deletionProtection ?? (needsData || backups !== undefined))) return;
  whenFound(set, { kind: 'Namespace', name: namespace }, (object) => {
    if (isDeclaredDisposable(renderedWithoutEdits(object))) dropDefaultProtection(set);
    else if (!isDeclared()) keepFromPruning(object);
  });
}
