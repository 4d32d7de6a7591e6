/** An application begins to go through the PgBouncer of `addPooler`, or that begins to pool by transaction. */
import type { WrittenObject } from '../../../manifest/objects';
import { allContainers, isWorkload, podSpec } from '../../../manifest/workloads';
import { valuesOf } from '../../../subject/names/configs';
import type { Applied } from '../../apply/applied';
import { findResult } from '../../apply/neighbours';
import type { Consequence } from '../../report';
import { detail, warning } from '../details';
import { objectRule } from '../rule';

/** The host of a pooler, alone or in a URL, with the namespace if it is another. */
const POOLER_HOST = /(?:^|@|\/\/)([a-z\d-]{1,56}-pooler)(?:\.([a-z\d-]+)\.svc)?(?::|$)/;

/** https://www.pgbouncer.org/features.html */
export const pooledClient = objectRule(({ applied, surroundings: { results } }): Consequence | undefined => {
  const { before, after } = applied;
  if (before === undefined || after === undefined || !isWorkload(after)) return undefined;
  const earlier = transactionPoolers(before, results, 'before');
  const pooler = transactionPoolers(after, results, 'after').find((name) => !earlier.includes(name));
  if (pooler === undefined) return undefined;
  return warning('pooler', [
    detail(
      'pooler',
      `through ${pooler}, each transaction can get another session: LISTEN, advisory locks, SET and temporary tables` +
        " fail without an error, and a driver's statement_timeout does not reach the server",
    ),
    detail('to keep', 'write pooled: false in its connect. Set timeouts with ALTER ROLE'),
  ]);
});

function transactionPoolers(
  workload: WrittenObject,
  results: readonly Applied[],
  version: 'before' | 'after',
): string[] {
  const variables = allContainers(podSpec(workload.raw)).flatMap(({ env = [] }) => env);
  return variables.flatMap(({ value = '' }) => {
    const [, name, namespace = workload.namespace] = POOLER_HOST.exec(value) ?? [];
    if (name === undefined) return [];
    const files = findResult(results, 'ConfigMap', namespace, name)?.[version];
    const settings = files && valuesOf(files).get('pgbouncer.ini');
    return settings?.includes('pool_mode = transaction') ? name : [];
  });
}
