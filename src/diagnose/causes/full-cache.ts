import type { Sentence } from '../../manifest/diagnostic';
import { quantityOf } from '../../manifest/quantity';
import type { LiveContainer } from '../live/pod';

/** The units of Valkey and Redis, as units of Kubernetes: memtoull in util.c. */
const UNITS: { readonly [unit: string]: string } = {
  '': '',
  'k': 'k',
  'kb': 'Ki',
  'm': 'M',
  'mb': 'Mi',
  'g': 'G',
  'gb': 'Gi',
};

/** For a killed Valkey or Redis that evicts any key. A higher limit does not help if `maxmemory` follows it. */
export function cacheRemedy({ spec: { args = [], resources } }: LiveContainer): Sentence | undefined {
  const setting = (name: string): string => (args.includes(name) ? (args[args.lastIndexOf(name) + 1] ?? '') : '');
  const size = /^(\d+)((?:[kmg]b?)?)$/.exec(setting('--maxmemory').toLowerCase());
  const limit = resources?.limits?.memory;
  if (size === null || limit === undefined || !setting('--maxmemory-policy').startsWith('allkeys-')) return undefined;
  if (2n * quantityOf(size[1] + UNITS[size[2]]).nanos <= quantityOf(limit).nanos) return undefined;
  return (
    `a maxmemory of at most 40% of the limit of ${limit}, instead of ${size[0]}: it does not count fragmentation, ` +
    'so a full cache needs twice as much when the size of its values changes'
  );
}
