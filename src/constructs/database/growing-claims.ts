/** Applies `initialStorage` and `maxStorage` to the claim templates that the engine has made in the initial size. */
import { Construct } from 'constructs';
import { HELPERS } from '../../images/helpers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { leavesUserToCluster } from '../pods/supporting-pod';
import { VolumeClaimTemplate } from '../storage/volume-claim-template';
import { refuse } from '../validation/refuse';
import { StatefulWorkload } from '../workload/stateful-workload';

/** With `maxStorage`, the PVCs are no objects of the chart, which would ask for less than their size after a growth. */
export function growDataClaims(scope: Construct, workload: StatefulWorkload, props: StatefulDatabaseProps): void {
  const { claimName = 'data', storage } = props;
  const template =
    workload._claimTemplates.find(({ name }) => name === claimName) ??
    refuse(
      scope,
      `there is initialStorage, and no volumeClaimTemplate '${claimName}'`,
      'no PVC would grow',
      'Leave initialStorage out. To grow an existing PVC, change that PVC',
    );
  template._growTo(storage);
  if (props.maxStorage === undefined) workload._addGrownClaims(template);
}

/** @param templates as the engine has added them, before `claim` has replaced any */
export function growByThemselves(
  scope: Construct,
  workload: StatefulWorkload,
  props: StatefulDatabaseProps,
  templates: readonly VolumeClaimTemplate[],
): void {
  const { claim, maxStorage } = props;
  if (templates.length === 0 || claim?._isEphemeral)
    refuse(scope, 'there is maxStorage, and the servers have no PVC', 'nothing would grow', 'Leave maxStorage out');
  const sidecar = {
    image: props.accounts?.image ?? HELPERS.curl.image,
    leavesUserToCluster: leavesUserToCluster(props),
  };
  for (const template of templates.filter(({ _maxStorage }) => _maxStorage === undefined))
    workload._addGrowth(template, maxStorage!, sidecar, claim?._existingName);
}
