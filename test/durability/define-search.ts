import { Decisions } from './decisions';
import { Form, Mutant } from './model';
import { Configuration, Sandbox } from './sandbox';
import { search } from './search';
import { testKnownFault } from '../known-fault';

const FAULTS = Number(process.env.FAULTS ?? 2);
const ALL_VOLUMES = [2, 1, 0].map((ordinal) => `db-${ordinal} loses its volume`);
const IGNORES_MARKER: Mutant = { edit: ['may_found() {', 'may_found() { return 0;'], faults: ALL_VOLUMES };

export function defineSearch(form: Form, configuration: Configuration): void {
  describe(`${form.name}, ${configuration}`, () => {
    let decisions: Decisions;
    beforeAll(() => void (decisions = new Decisions(new Sandbox(form, configuration))));
    afterAll(() => decisions?.sandbox.end());

    function expectNoFinding(faults: readonly string[], refusals: readonly string[], changes?: Partial<Form>): void {
      const result = search({ ...form, ...changes }, decisions, faults);
      if (result.finding) throw new Error(result.finding);
      expect(result.refusals).toEqual(expect.arrayContaining(refusals));
    }

    test(`no order of ${FAULTS} faults breaks a property`, () =>
      expectNoFinding(Array(FAULTS).fill(''), form.refusals));
    if (configuration === 'example') {
      test('no empty database starts after the loss of all volumes', () => expectNoFinding(ALL_VOLUMES, ['data-lost']));
    }
    // It counts once: a form with options has no example.
    if (form.knownFault && (configuration === 'example' || form.options)) {
      const { title, symptom, faults, withoutExcuse } = form.knownFault;
      testKnownFault(title, symptom, () => expectNoFinding(faults, [], withoutExcuse));
    }

    // The bootstrap marker would hide the lack of some other guards, so their mutants run without it.
    const mutants = configuration === 'example' ? { 'a founder reads the marker': IGNORES_MARKER } : form.mutants;
    for (const [guard, { faults, isInGate }] of Object.entries(mutants)) {
      if (isInGate) test(`three faults do not get past the guard: ${guard}`, () => expectNoFinding(faults, []));
    }
    const title = FAULTS < 3 ? 'a script has the guard' : 'the search needs the guard';
    test.each(Object.entries(mutants))(`${title}: %s`, (_, { faults, edit }) => {
      const sandbox = new Sandbox(form, configuration, edit);
      try {
        if (FAULTS >= 3) expect(search(form, new Decisions(sandbox), faults).finding).toBeDefined();
      } finally {
        sandbox.end();
      }
    });
  });
}
