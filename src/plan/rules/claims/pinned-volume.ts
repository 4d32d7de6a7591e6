/** A claim that gets a `volumeName`, where the manifests do not show which volume it has. */
import type { ObjectChange } from '../../changes/object-change';
import { kubectl, shellWord } from '../../../advice/kubectl';
import { command, recipe } from '../../recipes/steps';
import type { Consequence } from '../../report';
import { detail } from '../details';

export function pinnedVolume({ applied: { after: claim, pins } }: ObjectChange): Consequence | undefined {
  if (pins === undefined || pins.isKnown) return undefined;
  const check = kubectl(claim!, `get pvc ${shellWord(claim!.name)} -o jsonpath='{.spec.volumeName}'`);
  return {
    rule: 'around',
    headline: 'CHANGES',
    fails: false,
    details: [
      detail('not known', `whether it is bound to ${pins.volume}: then nothing changes, and otherwise it is refused`),
      recipe('check', [command(check)]),
    ],
  };
}
