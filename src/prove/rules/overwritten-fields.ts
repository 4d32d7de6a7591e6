import { POD, found, podLabels, podOf } from './pods';
import type { StaticRule } from './rule';
import { CONTROLLER_LABELS } from './stable';
import type { Volume } from '../../manifest/api/types';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Subject } from '../../subject';

const id = 'hygiene/overwritten-fields';

/**
 * stateful_set_utils.go:initIdentity and updateIdentity write the identity into each pod, updateStorage replaces
 * volumes by claims of the same name.
 */
export const overwrittenFields: StaticRule = {
  id,
  title: 'the pod template sets no field that the controller overwrites',
  check: (subject) => [...identity(subject), ...labels(subject), ...volumes(subject)],
};

function identity(subject: Subject): Diagnostic[] {
  return (['hostname', 'subdomain'] as const)
    .filter((name) => (podOf(subject)[name] ?? '') !== '')
    .map((name) =>
      found(id, subject, [...POD, name], {
        severity: 'warning',
        message: `the ${name} in the pod template of StatefulSet ${subject.name} has no effect`,
        reason:
          'the controller gives each pod ' +
          `${name === 'hostname' ? 'its own name as hostname' : 'serviceName as subdomain'}`,
        advice: name === 'hostname' ? 'leave it out' : 'leave it out, and write serviceName',
      }),
    );
}

function labels(subject: Subject): Diagnostic[] {
  return CONTROLLER_LABELS.filter((name) => Object.hasOwn(podLabels(subject), name)).map((name) =>
    found(id, subject, ['spec', 'template', 'metadata', 'labels', name], {
      severity: 'warning',
      message: `the label ${name} in the pod template of StatefulSet ${subject.name} has no effect`,
      reason: 'the controller writes a value of its own into each pod',
      advice: 'leave it out',
    }),
  );
}

/** A volume that refers to the claim of the template is redundant, but frequent and harmless. */
function volumes(subject: Subject): Diagnostic[] {
  const isReplaced = (volume: Volume): boolean =>
    subject.claims.some(({ name }) => name === volume.name) && volume.persistentVolumeClaim?.claimName !== volume.name;
  return (podOf(subject).volumes ?? []).flatMap((volume, index) => {
    if (!isReplaced(volume)) return [];
    return [
      found(id, subject, [...POD, 'volumes', index], {
        severity: 'warning',
        message: `the volume ${volume.name} in the pod template of StatefulSet ${subject.name} has no effect`,
        reason: 'the volumeClaimTemplate of the same name takes its place',
        advice: 'leave it out, or rename one of the two',
      }),
    ];
  });
}
