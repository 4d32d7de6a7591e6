/** Checks cases, plays them on one control plane, replays their counterexamples there, and compares. */
import { loadAll } from 'js-yaml';
import { changedDraft, changesOf, ManifestChange } from './changes';
import { Checker, write } from './checker';
import { Client } from './client';
import { HOLDING_POLICY } from './holds';
import { Answer, failingCells, falseTicks, playedTicks, ticksOf } from './judge';
import { kindOf, playOutages } from './outages';
import { Plane } from './plane';
import { Play } from './play';
import { pulse } from './pulse';
import { Replay, Replayed } from './replay';
import { createAll } from './setup';
import { Stage } from './stage';
import { draftOf } from './traits';
import type { Check } from './witness';
import type { Cell, Statement } from '../../src/prove/report';

export interface Case {
  readonly name: string;
  readonly traits: readonly string[];
  /** For a repetition: the mismatches to look for. */
  readonly suspected?: readonly string[];
}

export interface Setting {
  readonly checker: Checker;
  readonly control?: Checker;
  /** The folder with the programs of Kubernetes and etcd. */
  readonly programs: string;
  /** The admission policies of the guards, as YAML. */
  readonly policies: string;
}

interface CellReplayed extends Replayed {
  readonly cell: Cell;
}

/** What one checker says about one case. */
interface Claims {
  readonly answer: Answer;
  /** For each change: the ticks of stated guarantees to which `plan` has no objection. */
  readonly inChanges: readonly (readonly Statement[])[];
}

/** How the answer of one checker for one case has fared. */
export interface Finding {
  /** The ticks that the play could have contradicted. */
  readonly played: readonly Statement[];
  /** The stated guarantees that `plan` let pass, and that the play of the change could have contradicted. */
  readonly playedInChanges: number;
  readonly replays: readonly Replayed[];
  /** Equal in another play of the same case. */
  readonly mismatches: readonly string[];
  readonly remarks: readonly string[];
}

export interface Result extends Case {
  readonly found: Finding;
  readonly ofControl?: Finding;
}

/** More would only make each case slower. */
const SIDE_BY_SIDE = 20;

export const FALSE_TICK = 'false tick';

const titleOf = ({ guarantee, scenario, diagnostic }: Cell): string =>
  diagnostic?.placement ? `${guarantee} with a lost ${kindOf(diagnostic.placement)}` : `${guarantee} in ${scenario}`;
const canReplay = ({ counterexample, diagnostic }: Cell): boolean => Boolean(counterexample ?? diagnostic?.placement);
const mismatchOf = (cell: Cell): string => `false counterexample: ${titleOf(cell)}`;

/** Each replay has a copy of the case. A timeline knows no Pod without a controller, which any drain removes for good. */
async function replayed(plane: Plane, { name, traits }: Case, cell: Cell, copy: string): Promise<CellReplayed> {
  const { guarantee, counterexample, diagnostic }: Cell = JSON.parse(JSON.stringify(cell).replaceAll(name, copy));
  const stage = await stageOf(plane, copy, traits);
  for (const { metadata } of stage.all('Pod')) await stage.deletePod(metadata.name);
  const replay = new Replay(stage, guarantee);
  return { ...(await (counterexample ? replay.run(counterexample) : replay.runLoss(diagnostic!.placement!))), cell };
}

async function stageOf(plane: Plane, name: string, traits: readonly string[]): Promise<Stage> {
  const stage = new Stage(plane, draftOf(name, traits));
  await stage.setUp();
  return stage;
}

/** The outages have a copy of the case, because they replace its nodes. */
async function played(plane: Plane, { name, traits }: Case): Promise<Check[]> {
  const checks = await Promise.all([
    stageOf(plane, name, traits).then((stage) => new Play(stage).run()),
    draftOf(name, traits).statesOutages ? stageOf(plane, `${name}-outages`, traits).then(playOutages) : [],
  ]);
  return checks.flat();
}

/** Each change has a copy of the case. */
async function playedChange(
  plane: Plane,
  { name, traits }: Case,
  change: ManifestChange,
  at: number,
): Promise<Check[]> {
  const copy = `${name}-change-${at}`;
  const stage = await stageOf(plane, copy, traits);
  const checks = await new Play(stage).runChange(change, changedDraft(copy, traits, change));
  return checks.map((check) => ({ ...check, event: `${check.event}, after a change to ${change.name}` }));
}

function claimsOf(checker: Checker, answer: Answer, { name, traits }: Case, policies: string): Claims {
  const stated = ticksOf(answer).filter(({ guarantee }) => guarantee!.startsWith('stated/'));
  const inChanges = changesOf(draftOf(name, traits)).map((change, at) => {
    write(changedDraft(name, traits, change), policies, `${name}-changed-${at}`);
    const isObjectedTo = checker.objections(name, `${name}-changed-${at}`);
    return stated.filter(({ text }) => !isObjectedTo(text!));
  });
  return { answer, inChanges };
}

function findingOf(
  { answer, inChanges }: Claims,
  [checks, ...ofChanges]: readonly Check[][],
  all: readonly CellReplayed[],
): Finding {
  const starts = !checks.some(({ isBroken, guarantees }) => isBroken && guarantees.includes('boot/completes'));
  const replays = all.map((each): CellReplayed =>
    starts || each.outcome === 'broken' ? each : { ...each, outcome: 'blocked' },
  );
  const onlyRead = starts ? failingCells(answer).filter((cell) => !canReplay(cell)) : [];
  return {
    played: playedTicks(ticksOf(answer), checks),
    playedInChanges: ofChanges.flatMap((each, at) => playedTicks(inChanges[at], each)).length,
    replays,
    mismatches: [
      ...[
        ...falseTicks(ticksOf(answer), checks),
        ...ofChanges.flatMap((each, at) => falseTicks(inChanges[at], each)),
      ].map((line) => `${FALSE_TICK}: ${line}`),
      ...replays.flatMap(({ outcome, cell }) => (outcome === 'not broken' ? mismatchOf(cell) : [])),
    ],
    remarks: [
      ...replays.flatMap(({ outcome, cell, departure }) =>
        outcome === 'broken' ? [] : `${outcome}: ${titleOf(cell)}${departure ? `; it left at "${departure}"` : ''}`,
      ),
      ...onlyRead.map(({ guarantee }) => `only read: ${guarantee} fails the run, and the pods start`),
    ],
  };
}

async function tried(plane: Plane, each: Case, claims: Claims, control?: Claims): Promise<Result> {
  const { suspected } = each;
  const runsOf = (of: Answer): Cell[] =>
    failingCells(of).filter((cell) => canReplay(cell) && (suspected?.includes(mismatchOf(cell)) ?? true));
  const own = runsOf(claims.answer);
  const others = control ? runsOf(control.answer).filter((cell) => !own.map(titleOf).includes(titleOf(cell))) : [];
  const playAll = (): Promise<Check[]>[] => [
    played(plane, each),
    ...changesOf(draftOf(each.name, each.traits)).map((change, at) => playedChange(plane, each, change, at)),
  ];
  const [checks, replays] = await Promise.all([
    (suspected?.some((line) => line.startsWith(FALSE_TICK)) ?? true) ? Promise.all(playAll()) : [[]],
    Promise.all([...own, ...others].map((cell, index) => replayed(plane, each, cell, `${each.name}-replay-${index}`))),
  ]);
  return {
    ...each,
    found: findingOf(claims, checks, replays.slice(0, own.length)),
    ofControl: control && findingOf(control, checks, replays.slice(own.length)),
  };
}

/** @param report gets each result as soon as it is there */
export async function tryAll(
  setting: Setting,
  cases: readonly Case[],
  report: (result: Result) => void,
): Promise<void> {
  const { checker, control, programs, policies } = setting;
  for (const { name, traits } of cases) write(draftOf(name, traits), policies);
  const [claims, ofControl] = [checker, control].map((each) =>
    each?.answers(cases.map(({ name }) => name)).map((answer, at) => claimsOf(each, answer, cases[at], policies)),
  );
  await Plane.with(programs, async (plane) => {
    await createAll(new Client(plane), [...loadAll(policies).filter(Boolean), ...HOLDING_POLICY]);
    pulse(plane).catch(plane.fail);
    // By then, the policies are in force, and each controller has started.
    for (let beats = 0; beats < 2; beats++) await plane.nextBeat();
    const waiting = cases.entries();
    const work = async (): Promise<void> => {
      for (const [at, each] of waiting) report(await tried(plane, each, claims![at], ofControl?.[at]));
    };
    await Promise.all(Array.from({ length: SIDE_BY_SIDE }, work));
  });
}
