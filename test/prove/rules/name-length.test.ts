import { changed, findings } from './sound';

const named = (length: number) => `db${'x'.repeat(length - 2)}`;

describe('hygiene/name-length', () => {
  // The revision hash of this template has 8 characters. The next one can have 10.
  it('reports 54 characters, although the API server accepts the pods of this revision', () => {
    expect(findings(changed(['name: db,', `name: ${named(54)},`], ['db:17.2', 'db:17.1']))).toEqual([
      `hygiene/name-length error 3:12 the name of StatefulSet ${named(54)} has 54 characters, more than 52`,
    ]);
  });

  it('leaves a name to rollout/admitted if the API server refuses the pods of this revision', () => {
    const rules = findings(changed(['name: db,', `name: ${named(54)},`])).map((line) => line.split(' ')[0]);
    expect(rules).toEqual(['rollout/admitted']);
  });

  it('accepts 52 characters', () => {
    expect(findings(changed(['name: db,', `name: ${named(52)},`]))).toEqual([]);
  });
});
