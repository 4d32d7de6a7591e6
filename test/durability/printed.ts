/** A refusal as an administrator reads it in a log. */
export interface PrintedRefusal {
  readonly id: string;
  readonly commands: readonly string[];
  /** The command of the first step, which has to keep all data. */
  readonly first?: string;
}

export function lastRefusal(log: string): PrintedRefusal | undefined {
  const match = [...log.matchAll(/^Refused \((.+?)\):.*((?:\n(?:- | {4}).*)*)/gm)].at(-1);
  if (!match) return undefined;
  const [, id, steps] = match;
  const commands = [...steps.matchAll(/^ {4}(.*)/gm)].map((line) => line[1]);
  return { id, commands, first: /^\n- .*\n {4}(.*)/.exec(steps)?.[1] };
}
