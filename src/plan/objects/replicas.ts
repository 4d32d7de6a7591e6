/** The number of pods of Deployments, and the autoscalers and budgets that limit it. */
import type { ObjectChange } from './context';
import { plural } from '../../base/format';
import type { LabelSelector, WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { selects } from '../../manifest/selector';
import { number, numberIf, object, text } from '../../manifest/values';
import { type Applied, isSet } from '../apply';
import { detail, detailIf, listed } from '../consequences/rule';
import { allIn, inEffect, isAnyChanged, named } from '../neighbours';
import type { Consequence } from '../report';
import { labelsOf } from '../storage/workloads';

const SCALED = ['Deployment', 'ReplicaSet', 'StatefulSet'];

const specOf = ({ raw }: WrittenObject) => object(raw, 'spec');

export function scaling({ applied: { old, new: written, before, after } }: ObjectChange): Consequence | undefined {
  if (before === undefined || after === undefined || written === undefined || !SCALED.includes(written.kind)) {
    return undefined;
  }
  const [from, to] = [before, after].map((each) => number(object(each, 'spec'), 'replicas'));
  if (from === to) return undefined;
  // Until then, an autoscaler may have had any number.
  const count =
    specOf(old!).replicas === undefined ? `pods, until there are ${to}` : plural(Math.abs(to - from), 'pod');
  return {
    rule: 'scaling',
    headline: 'SCALES',
    fails: false,
    details: [
      detail(to > from ? 'starts' : 'stops', to === 0 ? 'all its pods' : count),
      ...detailIf(
        specOf(written).replicas === undefined,
        'why',
        'without replicas there is 1, until an autoscaler sets the number',
      ),
    ],
  };
}

const around = (label: string, words: string): Consequence => ({
  rule: 'around',
  headline: 'CHANGES',
  fails: false,
  details: [detail(label, words)],
});

export function autoscaler({ applied, surroundings: { results, pruned } }: ObjectChange): Consequence | undefined {
  const { old, new: written, outcome } = applied;
  if (written === undefined || outcome === 'refused' || !isKind(written, 'HorizontalPodAutoscaler')) return undefined;
  const target = object(specOf(written), 'scaleTargetRef');
  const [kind, name] = [text(target, 'kind'), text(target, 'name')];
  const scaled = named(results, kind, written.namespace, name);
  if (scaled !== undefined && pruned.isPruned(scaled)) {
    return around('scales', `nothing, once ${kind} ${name} is pruned`);
  }
  const [from, to] = [old, written].map(
    (each) =>
      each &&
      `between ${numberIf(specOf(each), 'minReplicas') ?? 1} and ${plural(number(specOf(each), 'maxReplicas'), 'pod')}`,
  );
  return from === to || scaled?.outcome === 'created' ? undefined : around('scales', `${kind} ${name} ${to!}`);
}

export function budget({ applied, surroundings: { results, pruned } }: ObjectChange): Consequence | undefined {
  const { old, new: written, outcome, before, after } = applied;
  if (written === undefined || outcome === 'refused' || !isKind(written, 'PodDisruptionBudget')) return undefined;
  if (outcome === 'unchanged' && !isAnyChanged(results, written.namespace, SCALED)) return undefined;
  const workloads = allIn(results, written.namespace, SCALED);
  const counted = (of: Applied['after'], side: (each: Applied) => WrittenObject | undefined): Applied[] =>
    workloads.filter((each) => {
      const workload = side(each);
      return (
        workload !== undefined &&
        selects(object(of ?? {}, 'spec').selector as LabelSelector | undefined, labelsOf(workload))
      );
    });
  const [former, now] = [
    counted(before, (each) => each.old),
    counted(after, (each) => (pruned.isPruned(each) ? undefined : inEffect(each))),
  ];
  const names = (all: readonly Applied[]): string =>
    listed(all.map(inEffect).map((each) => `${each!.kind} ${each!.name}`));
  const allowedNone =
    old !== undefined &&
    allowsNone(
      old,
      former.map((each) => each.old!),
    );
  if (
    !allowedNone &&
    allowsNone(
      written,
      now.map((each) => inEffect(each)!),
    )
  ) {
    return around('budget', `no pod of ${names(now)} may be evicted: a drain of its node waits for ever`);
  }
  // StatefulSets have their own rule.
  const lost = former.filter((each) => !now.includes(each) && !isSet(each) && !pruned.isPruned(each));
  return lost.length === 0
    ? undefined
    : around('budget', `it no longer counts the pods of ${names(lost)}: a drain may evict them`);
}

/**
 * disruption/disruption.go:getExpectedPodCount rounds percentages up. Without `replicas`, an autoscaler may add pods.
 */
function allowsNone(written: WrittenObject, workloads: readonly WrittenObject[]): boolean {
  const { minAvailable, maxUnavailable } = specOf(written);
  if (workloads.length === 0) return false;
  if (maxUnavailable === 0 || maxUnavailable === '0%' || minAvailable === '100%') return true;
  const pods = workloads.reduce((sum, each) => sum + (numberIf(specOf(each), 'replicas') ?? Infinity), 0);
  const least =
    typeof minAvailable === 'string'
      ? Math.ceil((Number.parseInt(minAvailable, 10) * pods) / 100)
      : Number(minAvailable ?? 0);
  return pods > 0 && pods < Infinity && least >= pods;
}
