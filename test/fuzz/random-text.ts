import type { Next } from './yaml-writer';

const TOKENS = [
  ...'a b 017 yes - : ? , [ ] { } & * ! | > \' " # % @ ` ~ << &x *x !!int !!binary --- ... -- :: \\ {{ }}'.split(' '),
  ' ',
  '  ',
  '\n',
  '\n  ',
  '\n\t',
  '\t',
  '\r',
  '\u0085',
  '\u2028',
  '\ufeff',
  '\0',
  '\x1b',
  '\ud800',
  '"\\u',
  ': ',
  '- ',
  'a: ',
  '&x ',
  '*x ',
  '<<: *x\n',
  'kind: List\nitems:\n',
];

/** Up to 24 tokens that have a meaning in YAML. */
export const randomText = (next: Next): string =>
  Array.from({ length: 1 + next(24) }, () => TOKENS[next(TOKENS.length)]).join('');
