import { textOf } from './manual';
import { prove } from '../../src/prove';
import type { RunOptions } from '../../src/prove';
import { EXPLORER, type Explorer } from '../../src/prove/question/explorer';
import { shapeText } from '../../src/prove/question/shape';
import type { Outcome } from '../../src/prove/search';
import { read, web } from '../prove/manifests';

/** A row of the table in docs/reference/guarantees/README.md: an answer that changes with a minor version of Kubernetes. */
export interface Row {
  readonly minor: number;
  readonly spec: string;
  readonly guarantee: string;
  readonly scenario: string;
  readonly before: string;
  readonly then: string;
}

const page = textOf('reference/guarantees/README');
const code = (cell: string): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, text]) => text);

export const ROWS: readonly Row[] = [
  ...page.matchAll(/^\| 1\.(\d+) \| (.+?) \| `(.+?)` \| `(.+?)` \| (.+?) \| (.+?) \| .+ \|$/gm),
].map(([, minor, set, guarantee, scenario, before, then]) => ({
  minor: Number(minor),
  spec: code(set).join('\n  '),
  guarantee,
  scenario,
  before,
  then,
}));

const known = new Map<string, Outcome>();
/** Neighbouring versions share most of their explorations, so each is done once. */
const explorer: Explorer = {
  explore: (shape) => {
    const key = shapeText(shape);
    const outcome = known.get(key) ?? EXPLORER.explore(shape, () => undefined);
    known.set(key, outcome);
    return outcome;
  },
};

/** The answer for each guarantee of a set with two replicas: kept, broken or not promised. */
export function answers(spec: string, minor: number, options: RunOptions = {}): ReadonlyMap<string, string> {
  const {
    sets: [set],
  } = prove(read(web(spec, { replicas: 2 })), { kubernetes: `1.${minor}`, faults: 0, explorer, ...options });
  const all = new Map(
    set.notes.flatMap((note) => /^(\S+) is not promised: /.exec(note)?.[1] ?? []).map((id) => [id, 'not promised']),
  );
  for (const { guarantee, verdict } of set.cells) {
    if (verdict !== 'PROVED' && verdict !== 'REFUTED') throw new Error(`${guarantee} is ${verdict}`);
    if (verdict === 'REFUTED' || !all.has(guarantee)) all.set(guarantee, verdict === 'PROVED' ? 'kept' : 'broken');
  }
  return all;
}
