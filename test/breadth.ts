/**
 * `npm test` runs a sample of the cases, and `npm run suite -- thorough` runs all of them. The latter runs every test file that imports this
 * one.
 */
export const IS_THOROUGH = process.env.THOROUGH === 'true';

/** The first cases, or all of them in a thorough run. Lists start with the cases that matter most. */
export const sampled = <Case>(few: number, cases: readonly Case[]): readonly Case[] =>
  IS_THOROUGH ? cases : cases.slice(0, few);
