/**
 * Fails for each regular expression of the product whose time can grow faster than its input. recheck decides that.
 * It needs minutes for all patterns, so passed.txt has the digests of those that have passed. `--record` updates it.
 */
import { hash } from 'crypto';
import { writeFileSync } from 'fs';
import { availableParallelism } from 'os';
import { join } from 'path';
import { RE2JS } from 're2js';
import type * as recheck from 'recheck';
import { collectPatterns, type Pattern } from './collect';
import { read, ROOT } from '../files';
import { requireTool } from '../tools';

const PASSED = 'projenrc/backtracking/passed.txt';
const RELEASE: string = JSON.parse(read('projenrc/tools/check/package.json')).dependencies.recheck;

/** Counted steps bound each search, so a busy machine gets the same answers. The one timeout is a failure. */
const PARAMETERS: recheck.Parameters = {
  attackTimeout: null,
  incubationTimeout: null,
  seedingTimeout: null,
  timeout: 120_000,
};

const digestOf = ({ source, flags, isLinear }: Pattern): string =>
  hash('sha256', JSON.stringify([RELEASE, PARAMETERS, source, flags, isLinear])).slice(0, 12);

function whyNotRe2({ source, flags }: Pattern): string | undefined {
  if (/[dmy]/.test(flags)) return 'linear takes none of the flags d, m and y';
  try {
    RE2JS.compile(RE2JS.translateRegExp(new RegExp(source, flags)));
    return undefined;
  } catch (error) {
    return `linear cannot run it: ${(error as Error).message}`;
  }
}

async function faultOf(pattern: Pattern): Promise<string | undefined> {
  const { source, flags, isLinear } = pattern;
  const refusal = isLinear ? whyNotRe2(pattern) : undefined;
  // `linear` leaves short texts to JavaScript, where only a repeated group can take exponential time.
  if (refusal !== undefined || (isLinear && !/\)[*+{]/.test(source))) return refusal;
  const found = await requireTool<typeof recheck>('check', 'recheck').check(
    source,
    flags.replace(/[dg]/g, ''),
    PARAMETERS,
  );
  if (found.status === 'unknown') return `recheck has no answer, so make it simpler: ${JSON.stringify(found.error)}`;
  if (found.status === 'safe' || (isLinear && found.complexity.type === 'polynomial')) return undefined;
  const remedy = found.complexity.type === 'polynomial' ? 'rewrite it, or wrap it in linear' : 'rewrite it';
  return `its time is ${found.complexity.summary} for ${found.attack.pattern}: ${remedy}`;
}

/** Each run shows with these that the checker works. */
const WITH_FAULTS: readonly Pattern[] = [
  { where: '', source: '^(?:\\d+\\.?\\d*s)+$', flags: '', isLinear: true },
  { where: '', source: 'a.*b', flags: '', isLinear: false },
  { where: '', source: '(?<=a)b+$', flags: '', isLinear: true },
  { where: '', source: '(', flags: '', isLinear: false },
];

async function main(): Promise<number> {
  const expected = await Promise.all(WITH_FAULTS.map(faultOf));
  if (!/exponential.*\n.*polynomial.*\n.*cannot run.*\n.*no answer/.test(expected.join('\n'))) {
    throw new Error(`The check misses a known fault:\n${expected.join('\n')}`);
  }
  const patterns = new Map((await collectPatterns()).map((pattern) => [digestOf(pattern), pattern]));
  const passed = new Set(
    read(PASSED)
      .split('\n')
      .filter((digest) => patterns.has(digest)),
  );
  const waiting = [...patterns].filter(([digest]) => !passed.has(digest));
  const summary = `${patterns.size} regular expressions, ${waiting.length} of them new`;
  const faults: string[] = [];
  const work = async (): Promise<void> => {
    while (waiting.length > 0) {
      const [digest, pattern] = waiting.pop()!;
      const fault = await faultOf(pattern);
      if (fault === undefined) passed.add(digest);
      else faults.push(`${pattern.where}: /${pattern.source}/${pattern.flags}\n  ${fault}`);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  if (process.argv.includes('--record')) writeFileSync(join(ROOT, PASSED), `${[...passed].sort().join('\n')}\n`);
  console.log([...faults.sort(), `${summary}, ${faults.length} with a fault`].join('\n'));
  return faults.length === 0 ? 0 : 1;
}

// The process of recheck would keep this one alive.
void main().then((exitCode) => process.exit(exitCode));
