/** Manifests that state guarantees, and the answers of the three commands about them. */
import { writeFileSync } from 'fs';
import { join } from 'path';
import { read } from './manifests';
import { CORE } from '../../src/cli/core';
import { affectedBy } from '../../src/plan/report';
import type { ProveOptions } from '../../src/prove';
import { runCli } from '../cli/fake';
import { guarded, sharedPolicies, textOf } from '../guards/program';
import { planOf } from '../plan/manifests';

export const ANNOTATION = 'cdk8s-stateful/guarantees';

/** Fields of the StatefulSet's spec, and of the objects around it. */
export type Variant = {
  guard?: boolean;
  budget?: number;
  votes?: boolean;
  range?: number[];
  keda?: boolean;
  [field: string]: unknown;
};

export function manifests(
  lines: string,
  { guard = false, budget = 1, votes, range, keda, ...spec }: Variant = {},
): string {
  const objects = [
    ...guarded('shop', { guards: { order: guard, installedPolicies: true } }),
    ...(guard ? sharedPolicies() : []),
  ];
  const set = objects.find(({ kind }) => kind === 'StatefulSet');
  Object.assign(set.spec, { podManagementPolicy: 'OrderedReady', ...spec });
  // Without this sign of a construct, the advice is YAML. construct-advice.test.ts has the advice in code.
  delete set.spec.template.spec.setHostnameAsFQDN;
  set.metadata.annotations = { [ANNOTATION]: lines, 'cdk8s-stateful/readiness': votes ? 'majority' : 'self' };
  objects.find(({ kind }) => kind === 'PodDisruptionBudget').spec.maxUnavailable = budget;
  if (range) {
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' };
    const [min, max] = range;
    objects.push({
      apiVersion: keda ? 'keda.sh/v1alpha1' : 'autoscaling/v2',
      kind: keda ? 'ScaledObject' : 'HorizontalPodAutoscaler',
      metadata: { name: 'db', namespace: 'shop' },
      spec: {
        scaleTargetRef,
        ...(keda ? { minReplicaCount: min, maxReplicaCount: max } : { minReplicas: min, maxReplicas: max }),
      },
    });
  }
  return textOf(objects.filter(({ kind }) => budget > 0 || kind !== 'PodDisruptionBudget'));
}

export const PARALLEL = { podManagementPolicy: 'Parallel' };
export const rolling = (rollingUpdate: object) => ({ updateStrategy: { type: 'RollingUpdate', rollingUpdate } });
export const retention = (policy: object) => ({ persistentVolumeClaimRetentionPolicy: policy });

/** The certificate has the stated guarantees, and one small proof of the catalogue. */
export function verified(folder: string, yaml: string, options: ProveOptions = {}, compared = yaml) {
  const [file, certificate] = ['db.yaml', 'db.certificate'].map((name) => join(folder, name));
  const proof = CORE.proveWithAnswers(read(yaml), options);
  const small = proof.answers.find(
    ({ answer: { scenario, verdict } }) =>
      ['bad-roll-then-fix', 'on-delete'].includes(scenario) && verdict === 'PROVED',
  );
  const answers = proof.answers.filter((each) => each.answer.guarantee.startsWith('stated/') || each === small);
  writeFileSync(file, yaml);
  runCli(['prove', file, '--certificate', certificate], { ...CORE, proveWithAnswers: () => ({ ...proof, answers }) });
  writeFileSync(file, compared);
  const { exitCode, out } = runCli(['verify', certificate, file], CORE);
  return { exitCode, out: out.replace(/\s+/g, ' ') };
}

export const statedIn = (old: string, next: string, kubernetes?: string) =>
  affectedBy(planOf(old, next, { kubernetes })).flatMap(({ consequences }) =>
    consequences.filter(({ rule }) => rule === 'stated'),
  );
