/** A claim from a template that a release of Helm wants as its own (pkg/action/validate.go:checkOwnership). */
import type { ObjectChange } from '../../changes/object-change';
import { type Applier, helmfileRelease, helmReleaseSpec } from '../../../manifest/applier';
import type { Consequence } from '../../report';
import { detail, rejected } from '../details';

/** The way to let the release take objects that exist. Undefined if it does. */
function permissionFor(applier: Applier | undefined): string | undefined {
  if (applier?.tool === 'Helm' && !helmfileRelease(applier).takeOwnership) {
    return 'write takeOwnership: true for the release';
  }
  const isRefused = applier?.tool === 'Flux HelmRelease' && helmReleaseSpec(applier).upgrade?.disableTakeOwnership;
  return isRefused ? 'remove upgrade.disableTakeOwnership' : undefined;
}

export function foreignClaim({ applied: { madeBy }, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const instead = madeBy && permissionFor(sync.appliers.after);
  if (instead === undefined) return undefined;
  const why = `Helm refuses a PVC that StatefulSet ${madeBy!.name} has created: invalid ownership metadata`;
  const details = [detail('sync', `the upgrade fails, because ${why}`), detail('instead', instead)];
  return rejected(details);
}
