import { type Templates, templateSpec } from './needs';
import { violationsOf } from '../../../admission/pod-security';
import { minorOf } from '../../../admission/profile';
import type { PodTemplateSpec } from '../../../manifest/api/types';
import { annotationsOf, labelOf } from '../../../manifest/metadata';
import type { WrittenObject } from '../../../manifest/objects';
import { inEffect } from '../../apply/applied';
import { findResult } from '../../apply/neighbours';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence } from '../../report';
import { detail } from '../details';

/** Pods of any workload that the Pod Security level of their Namespace refuses. */

const ENFORCE = 'pod-security.kubernetes.io/enforce';

/** The API server accepts the workload, and refuses its pods. Running pods stay (pod-security-admission). */
export function refusedByNamespace(
  templates: Templates,
  { results, kubernetes }: Surroundings,
): Consequence | undefined {
  const namespace = findResult(results, 'Namespace', '', templates.namespace);
  if (namespace === undefined) return undefined;
  const minor = minorOf(kubernetes.version);
  const why = podSecurityError(inEffect(namespace), templates.after, minor);
  // If the old pods were refused as well, they are exempt, or a webhook corrects them.
  if (why === undefined || podSecurityError(namespace.before, templates.before, minor) !== undefined) return undefined;
  const effect = `Namespace ${templates.namespace} refuses each new pod: ${why}`;
  return {
    rule: 'stuck',
    headline: templates.starts ? 'STUCK' : 'CHANGES',
    fails: templates.starts,
    details: [
      templates.starts ? detail('stuck', effect) : detail('later', `running pods stay, but ${effect}`),
      detail('instead', `change these fields, or lower ${ENFORCE} in the Namespace`),
    ],
  };
}

function podSecurityError(
  namespace: WrittenObject | undefined,
  template: PodTemplateSpec | undefined,
  minor: number,
): string | undefined {
  if (template === undefined) return undefined;
  const level = labelOf(namespace?.raw, ENFORCE) ?? '';
  const version = labelOf(namespace?.raw, `${ENFORCE}-version`) || 'latest';
  const pod = { annotations: annotationsOf(template), spec: templateSpec(template) };
  const violations = violationsOf(pod, level, version, minor).map(({ text }) => text);
  return violations.length === 0 ? undefined : `violates PodSecurity "${level}:${version}": ${violations.join(', ')}`;
}
