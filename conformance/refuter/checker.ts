/** Runs a checker as a command, with one process for many cases. Each case is a unit, so it has its own Nodes. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dump } from 'js-yaml';
import type { Draft } from './draft';
import type { Answer } from './judge';
import type { Plan } from '../../src/plan/report';

const FOLDER = 'dist/refuter';
/** Enough for the proofs for every replica count. A larger exploration stays undecided, and gives no tick to refute. */
const MAX_STATES = 150_000;

export const fileOf = (name: string): string => `${FOLDER}/${name}/manifests.yaml`;

export class Checker {
  /** @param kubernetes undefined for the checker's default */
  constructor(
    private readonly command: string,
    private readonly kubernetes?: string,
  ) {}

  /** The admission policies of the guards, as YAML. */
  public policies(): string {
    return this.outputOf('explain guards');
  }

  /** The cases have to be written first. */
  public answers(names: readonly string[]): Answer[] {
    const units = names.map((name) => `${FOLDER}/${name} --unit ${FOLDER}/${name}`).join(' ');
    const version = this.kubernetes === undefined ? '' : `--kubernetes ${this.kubernetes}`;
    const limits = `--max-states ${MAX_STATES} --workers 1 --cache ${FOLDER}/.cache`;
    const { sets } = JSON.parse(this.outputOf(`prove ${units} ${version} --output json ${limits}`));
    return names.map((name) => {
      const answer = sets.find(({ namespace }: any) => namespace === name);
      if (answer === undefined || answer.verdict === 'INVALID') throw new Error(`${fileOf(name)} was not checked.`);
      return answer;
    });
  }

  /** Returns whether `plan` says that a change breaks the stated guarantee with this line. */
  public objections(old: string, next: string): (line: string) => boolean {
    const version = this.kubernetes === undefined ? '' : `--kubernetes ${this.kubernetes}`;
    const { sets }: Plan = JSON.parse(this.outputOf(`plan ${fileOf(old)} ${fileOf(next)} ${version} --output json`));
    const failing = sets.flatMap(({ consequences }) => consequences).filter(({ fails }) => fails);
    const stated = failing.filter(({ rule }) => rule === 'stated').flatMap(({ details }) => details);
    // That row says that the next loss takes the majority until the members are removed, and no play removes any.
    const lacksMajority = failing.some(({ rule }) => rule === 'quorum');
    return (line) =>
      (lacksMajority && line.includes('the loss of')) ||
      stated.some(({ lines }) => lines.some((each) => each.includes(`"${line}"`)));
  }

  private outputOf(words: string): string {
    const options = { shell: true, encoding: 'utf8', maxBuffer: 2 ** 29 } as const;
    const { stdout, stderr } = spawnSync(`${this.command} ${words}`, options);
    if (stdout === '') throw new Error(`${this.command} gave no answer. Has \`npm run compile\` run?\n${stderr}`);
    return stdout;
  }
}

export function write(draft: Draft, policies: string, name = draft.name): void {
  const documents = draft.objects.map((object) => dump(object, { noRefs: true, flowLevel: 5 }));
  mkdirSync(`${FOLDER}/${name}`, { recursive: true });
  writeFileSync(fileOf(name), [...documents, ...(draft.isGuarded ? [policies] : [])].join('---\n'));
}
