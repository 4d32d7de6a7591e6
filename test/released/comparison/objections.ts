import { affectedBy } from '../../../src/plan/report';
import { planOf } from '../../plan/manifests';

const textOf = (objects: readonly object[]): string => objects.map((object) => JSON.stringify(object)).join('\n---\n');

/** One line for each warning or failure of `plan` for an update of the library. */
export function findObjections(before: readonly object[], after: readonly object[]): string[] {
  return affectedBy(planOf(textOf(before), textOf(after))).flatMap(({ name, consequences }) =>
    consequences
      .filter(({ fails, headline }) => fails || headline === 'WARNING')
      .map(({ rule, details }) => `plan: ${name}/${rule}: ${details[0].lines[0]}`),
  );
}
