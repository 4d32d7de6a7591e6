import { outcomeOf } from './set-text';
import { shellWord } from '../../advice/kubectl';
import type { FailOn } from '../../manifest/diagnostic';
import type { Aside, SetReport } from '../../prove/report';
import { counted, wrap } from '../format/layout';

const WHERE: { readonly [aside in Aside]: string } = {
  'test data': 'in test data',
  'unreferenced': 'in files that no kustomization names',
};

/** The sets that nothing applies: their number, and the command that shows the findings of one. */
export function asideText(sets: readonly SetReport[], failOn: FailOn): string[] {
  return [
    ...Map.groupBy(
      sets.filter(({ aside }) => aside !== undefined),
      ({ aside }) => aside!,
    ),
  ].flatMap(([, all]) => {
    const failing = all.filter((set) => outcomeOf(set, failOn).failing.length > 0);
    const [{ unit = '.' }] = [...failing, ...all];
    const count = `${counted(all.length, 'StatefulSet')} ${WHERE[all[0].aside!]}`;
    const found = failing.length === 0 ? '' : `, ${failing.length} with something to change`;
    return wrap(`Not counted: ${count}${found}. To check one, name it: prove ${shellWord(unit)}`, '', '  ');
  });
}
