/** A unit whose new version cannot be rendered, so that none of its objects reaches the API server. */
import type { UnitVersion } from './unit';
import type { ObjectPlan } from '../report';
import { detail, rejected } from '../rules/details';

const WORDS = {
  chart: {
    reason: 'ChartError',
    change: 'its chart refuses the values',
    effect: 'nothing of this release is applied, also no later change, until the chart accepts its values',
    instead: 'change the values as this version of the chart wants them, or keep the old version',
  },
  substitution: {
    reason: 'BuildError',
    change: 'the substitution of its variables fails',
    effect:
      'Flux applies nothing of this Kustomization. Without strict mode, the default since kustomize-controller 1.9,' +
      ' a variable that is not set becomes empty instead',
    instead: 'set the variable in postBuild, or write $${ where the text is not meant for Flux',
  },
  build: {
    reason: 'BuildError',
    change: 'it cannot be rendered',
    effect: 'none of its objects is applied, also no later change, until it can be rendered',
    instead: 'correct the error in this change',
  },
};

export function refusedRelease({ refused }: UnitVersion): ObjectPlan[] {
  if (refused === undefined) return [];
  const { kind, name, namespace, where, step, error } = refused;
  const { reason, change, effect, instead } = WORDS[step];
  return [
    {
      kind,
      name,
      namespace,
      outcome: 'refused',
      errors: [{ field: '', reason, message: error }],
      where,
      changes: [change],
      consequences: [rejected([detail('error', error), detail('effect', effect), detail('instead', instead)])],
    },
  ];
}
