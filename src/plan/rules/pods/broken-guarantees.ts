/** Guarantees that both versions of the set have, but that break during the change or its revert. */
import { ruleFor } from '../rule';
import { detail } from '../details';
import { describeLimit, NO_PRIMARY } from '../../../prove/summary/limits';

export const brokenGuarantees = ruleFor(['updated', 'refused'], ({ verdicts, before, after }) => {
  const broken = verdicts.flatMap(({ verdict, scenario, severity, counterexample, diagnostic }) => {
    if (verdict !== 'REFUTED' || counterexample === undefined) return [];
    // The diagnostic's advice is about the manifest, which is not the cause of what the steps do.
    const advice =
      scenario === 'recipe' ? 'merge the other changes of the StatefulSet on their own' : diagnostic?.advice;
    return [{ label: LABELS[scenario], severity, ending: counterexample.ending, advice }];
  });
  if (broken.length === 0) return undefined;
  const [{ advice }] = broken;
  const fails = broken.some(({ severity }) => severity === 'error');
  if (
    verdicts.every((cell) => cell.verdict !== 'REFUTED' || describeLimit(after, cell, 'scale-down').text === NO_PRIMARY)
  ) {
    const label = after.replicas < before.replicas ? 'caution' : LABELS['change-and-back'];
    return { rule: 'way', headline: 'CHANGES', fails, details: [detail(label, NO_PRIMARY)] };
  }
  const endings = new Map(broken.map((each) => [each.ending, each.label]));
  const details = [...endings].map(([ending, label]) => detail(label, ending));
  if (advice !== undefined) details.push(detail('to avoid', advice));
  return { rule: 'way', headline: fails ? 'BREAKS' : 'CHANGES', fails, details };
});

/** By the scenarios of transition.ts. */
const LABELS: { readonly [scenario: string]: string } = {
  'change': 'on the way',
  'change-and-back': 'if undone',
  'recipe': 'in steps',
};
