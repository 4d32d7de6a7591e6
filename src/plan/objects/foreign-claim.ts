/** A claim from a template that a release of Helm wants as its own (pkg/action/validate.go:checkOwnership). */
import type { ObjectChange } from './context';
import type { Applier } from '../../manifest/applier';
import { detail } from '../consequences/rule';
import type { Consequence } from '../report';
import { settingOf } from '../tools/conditions';

/** The way to let the release take objects that exist. Undefined if it does. */
function permissionFor(applier: Applier | undefined): string | undefined {
  if (applier?.tool === 'Helm' && settingOf(applier, 'takeOwnership') !== true) {
    return 'write takeOwnership: true for the release';
  }
  const isRefused = applier?.tool === 'Flux HelmRelease' && settingOf(applier, 'spec.upgrade.disableTakeOwnership');
  return isRefused === true ? 'remove upgrade.disableTakeOwnership' : undefined;
}

export function foreignClaim({ applied: { madeBy }, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const instead = madeBy && permissionFor(sync.appliers.new);
  if (instead === undefined) return undefined;
  const why = `Helm refuses a claim that StatefulSet ${madeBy!.name} has created: invalid ownership metadata`;
  const details = [detail('sync', `the upgrade fails, because ${why}`), detail('instead', instead)];
  return { rule: 'rejected', headline: 'REJECTED', fails: true, details };
}
