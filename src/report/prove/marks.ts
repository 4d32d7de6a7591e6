/** The mark in front of each line of a report. Each mark has one meaning. */
export const MARKS = {
  'proved': '✓',
  'calculated': '≈',
  'condition': '*',
  'switched off': '○',
  'limit': '!',
  'undecided': '?',
  'failed': '✗',
} as const;

export type Meaning = keyof typeof MARKS;

/** The start of the first line of a failure. */
export const FAILURE_LEAD = `  ${MARKS.failed} `;
