/** A fenced block. ```yaml broken --kubernetes 1.33 has the language `yaml`, the name `broken`, and two arguments. */
export interface Block {
  readonly language: string;
  readonly name: string;
  readonly args: readonly string[];
  readonly text: string;
  /** Whether it is indented as part of a numbered step. `text` lacks that indentation. */
  readonly isInStep: boolean;
}

/** A command in a console block, such as `$ npx cdk8s-stateful ...`, with its output. A line `...` stands for omitted lines. */
export interface Shown {
  readonly command: string;
  readonly output: string;
}

export function blocksOf(page: string): Block[] {
  return [...page.matchAll(/^( *)```([^\n]*)\n([^]*?)^\1```$/gm)].map(([, indentation, info, body]) => {
    const [language, name = '', ...args] = info.trim().split(/\s+/);
    const text = body.replace(new RegExp(`^${indentation}`, 'gm'), '');
    return { language, name, args, text, isInStep: indentation !== '' };
  });
}

/** The manifests of a page by name. A block with a diff is applied to the manifest `broken`. */
export function manifestsOf(page: string): Map<string, string> {
  const blocks = blocksOf(page);
  const whole = new Map(
    blocks.filter(({ language, name }) => language === 'yaml' && name !== '').map(({ name, text }) => [name, text]),
  );
  for (const { language, name, text } of blocks)
    if (language === 'diff') whole.set(name, changed(whole.get('broken') ?? '', text));
  return whole;
}

/** Applies a diff without line numbers. Each hunk must match exactly one place; `...` separates hunks. */
export function changed(text: string, diff: string): string {
  return diff.split(/^\.\.\.\n/m).reduce((known, hunk) => {
    const lines = hunk.split('\n').slice(0, -1);
    const side = (sign: string) =>
      lines
        .filter((line) => line[0] === ' ' || line[0] === sign)
        .map((line) => `${line.slice(1)}\n`)
        .join('');
    const parts = `\n${known}`.split(`\n${side('-')}`);
    if (parts.length !== 2)
      throw new Error(`the broken manifest has ${parts.length - 1} places that read\n${side('-')}`);
    return parts.join(`\n${side('+')}`).slice(1);
  }, text);
}

export function commandsOf(page: string): Shown[] {
  return blocksOf(page)
    .filter(({ language }) => language === 'console')
    .flatMap(({ text }) => text.split(/^\$ /m).slice(1))
    .map((text) => {
      const end = text.indexOf('\n');
      return { command: text.slice(0, end), output: text.slice(end + 1) };
    });
}

/** Masks the numbers of states and scenarios, which change with every new actor, and removes tokens. */
const comparable = (text: string): string =>
  text
    .replace(/^(?:to see it again:| {4}replay  ) .*\n/gm, '')
    .replace(/\d[\d,]*(?= (?:other )?(?:states?|scenarios?)\b)/g, 'N');

/** Whether the output on a page matches the printed one, apart from omitted lines, counts and tokens. */
export function shows(output: string, printed: string): boolean {
  const pattern = comparable(output)
    .split(/^\.\.\.\n/m)
    .map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    .join('(?:.*\n)*?');
  return new RegExp(`^${pattern}$`).test(comparable(printed));
}

/** Shortens a report for a page: the findings, or otherwise the proofs, and the exit code. */
export function excerpt(printed: string): string {
  return printed
    .replace(/^ {4}replay .*\n/gm, '')
    .replace(/^For your runbook(?:.*\n)*?\n/m, '')
    .replace(/^\d+ StatefulSets? in (?:.*\n)*?(?=Exit )/m, '...\n')
    .replace(/^More: (?:.*\n)*/m, '...\n')
    .replace(/^(?:.*\n)*?(?=(?:error|limit|question|warning)\[)/, '...\n')
    .replace(/^ {3}= also in: .*\n(?: {14}.*\n)*/gm, '...\n')
    // The list of faults changes with every new fault.
    .replace(/^ {2}(?:every frontier|the frontier) .*\n(?: {2}\S.*\n)*\n?/m, '...\n')
    .replace(/^(?:note: |more about a finding: |\d+ sets? in )(?:.*\n)*?(?=Exit )/m, '...\n');
}
