import { Form } from './model';
import { search } from './search';

const FAULTS = Number(process.env.FAULTS ?? 2);

/** @param refusals ids that some state of the search must have, or it has not reached their guards */
export function defineSearch(form: Form, refusals: readonly string[]): void {
  describe(form.name, () => {
    test(`no order of ${FAULTS} faults breaks a property`, () => {
      const result = search(form, Array(FAULTS).fill(''));
      if (result.finding) throw new Error(result.finding);
      expect(result.refusals).toEqual(expect.arrayContaining(refusals));
    });

    if (FAULTS < 3) return;
    test.each(Object.entries(form.mutants))('the search needs the guard: %s', (_, { faults, edit }) => {
      expect(search(form, faults, edit).finding).toBeDefined();
    });
  });
}
