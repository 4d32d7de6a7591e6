/**
 * Tests the comparisons of this folder: breaks one rule of the library after another (mutants/), and checks that a
 * recording detects it. Agreement with the recordings proves nothing about a rule that can be broken unnoticed.
 *
 *   npm run -s conformance -- mutants           runs each mutant on the recordings until one detects it
 *   npm run -s conformance -- mutants --update  also writes that recording's name to mutants/witnesses.json
 */
import { writeFileSync } from 'node:fs';
import { TRIALS, WITNESSES, WITNESS_FILE, type Trial } from './mutants/list';

interface Verdict {
  readonly rule: string;
  /** The recording that detects the mutant. */
  readonly witness?: string;
  /** An error of the mutant or of its entry in the list. */
  readonly wrong?: string;
}

function judge({ of, comparison, mutants }: Trial): Verdict[] {
  console.log(of);
  const { recordings, with: programWith } = comparison();
  const sound = programWith();
  const unsound = recordings
    .filter((recording) => sound(recording) !== undefined)
    .map((recording) => ({ rule: recording, wrong: `${recording}: differs with no rule broken` }));
  return [
    ...unsound,
    ...mutants.map((mutant): Verdict => {
      const { rule, survives } = mutant;
      const difference = programWith(mutant);
      const known = WITNESSES[rule];
      const order = known === undefined ? recordings : [known, ...recordings];
      const witness = order.find((recording) => recordings.includes(recording) && difference(recording) !== undefined);
      console.log(
        witness === undefined
          ? `  SURVIVES ${rule}: ${survives}`
          : `  killed   ${rule}: ${witness}, ${difference(witness)}`,
      );
      if (witness === undefined)
        return { rule, wrong: survives === undefined ? `${rule}: no recording detects it` : undefined };
      return {
        rule,
        witness,
        wrong: survives === undefined ? undefined : `${rule}: is listed as a survivor, but ${witness} detects it`,
      };
    }),
  ];
}

function main([option]: readonly string[]): number {
  const verdicts = TRIALS.flatMap(judge);
  const killed = verdicts.filter(({ witness }) => witness !== undefined);
  const wrong = verdicts.flatMap(({ wrong: text }) => text ?? []);
  const text = `${JSON.stringify(Object.fromEntries(killed.map(({ rule, witness }) => [rule, witness])), undefined, 2)}\n`;
  if (option === '--update') writeFileSync(WITNESS_FILE, text);
  for (const line of wrong) console.log(line);
  console.log(`${killed.length} of ${TRIALS.flatMap(({ mutants }) => mutants).length} killed`);
  return wrong.length === 0 ? 0 : 1;
}

process.exitCode = main(process.argv.slice(2));
