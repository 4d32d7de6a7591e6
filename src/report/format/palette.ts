/** Functions that colour a text: with escape codes for a terminal, and not at all for files (PLAIN). */
export interface Palette {
  readonly strong: (text: string) => string;
  readonly faint: (text: string) => string;
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
  /** For answers that are neither proved nor a mistake: limits, questions, bounded and vacuous ones. */
  readonly doubtful: (text: string) => string;
}

const identity = (text: string) => text;

export const PLAIN: Palette = { strong: identity, faint: identity, good: identity, bad: identity, doubtful: identity };
