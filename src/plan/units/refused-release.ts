/** A release whose chart refuses the new values: by its schema, or with `fail` or `required` in a template. */
import type { UnitVersion } from './unit';
import { helmfileRelease } from '../../manifest/applier';
import { identify } from '../../manifest/metadata';
import type { ObjectPlan } from '../report';
import { detail, rejected } from '../rules/details';

export function refusedRelease({ refused }: UnitVersion): ObjectPlan[] {
  if (refused === undefined) return [];
  const { applier, error } = refused;
  const { kind, name, namespace } = identify(applier.object);
  const details = [
    detail('error', error),
    detail('effect', 'nothing of this release is applied, also no later change, until the chart accepts its values'),
    detail('instead', 'change the values as this version of the chart wants them, or keep the old version'),
  ];
  return [
    {
      kind: kind || 'Release',
      name: name || helmfileRelease(applier).name || '',
      namespace: namespace || applier.release?.namespace || 'default',
      outcome: 'refused',
      errors: [{ field: '', reason: 'ChartError', message: error }],
      where: applier.where,
      changes: ['its chart refuses the values'],
      consequences: [rejected(details)],
    },
  ];
}
