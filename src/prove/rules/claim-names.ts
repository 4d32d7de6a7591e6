import { found } from './pods';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';

const id = 'hygiene/claim-names';

/** stateful_set_utils.go:getPersistentVolumeClaims keeps one claim per name, the last. */
export const claimNames: StaticRule = {
  id,
  title: 'every volumeClaimTemplate has a name of its own',
  check: (subject) => {
    const names = subject.claims.map(({ name }) => name);
    return names.flatMap((name, index) => {
      if (name === '' || names.indexOf(name) === index) return [];
      return [
        found(id, subject, ['spec', 'volumeClaimTemplates', index, 'metadata', 'name'], {
          severity: 'error',
          message: `StatefulSet ${subject.name} has two volumeClaimTemplates named ${name}`,
          reason: 'the controller makes one PVC per name, so one of the two is never made',
          advice: ifRunning('move', 'give each volumeClaimTemplate a name of its own'),
        }),
      ];
    });
  },
};
