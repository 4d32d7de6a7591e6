/** A release whose chart refuses the new values: by its schema, or with `fail` or `required` in a template. */
import { detail } from './consequences/rule';
import type { ObjectPlan } from './report';
import type { Read } from './served';
import { object, text } from '../manifest/values';

export function refusedRelease({ refused }: Read): ObjectPlan[] {
  if (refused === undefined) return [];
  const {
    applier: { object: declaration, where, release },
    error,
  } = refused;
  const metadata = object(declaration, 'metadata');
  return [
    {
      kind: text(declaration, 'kind') || 'Release',
      name: text(metadata, 'name') || text(declaration, 'name'),
      namespace: text(metadata, 'namespace') || release?.namespace || 'default',
      outcome: 'refused',
      errors: [{ field: '', reason: 'ChartError', message: error }],
      where,
      changes: ['its chart refuses the values'],
      consequences: [
        {
          rule: 'rejected',
          headline: 'REJECTED',
          fails: true,
          details: [
            detail('error', error),
            detail(
              'effect',
              'nothing of this release is applied, also no later change, until the chart accepts its values',
            ),
            detail('instead', 'change the values as this version of the chart wants them, or keep the old version'),
          ],
        },
      ],
    },
  ];
}
