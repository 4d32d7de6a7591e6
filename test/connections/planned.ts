import { Chart, Yaml } from 'cdk8s';
import { manifestsOf } from './clients';
import { planText } from '../../src/report/plan/text';
import { planOf } from '../plan/manifests';

/** The text of `plan` on one line, when the argument of a program changes. */
export function planned<T>(program: (chart: Chart, argument: T) => unknown, before: T, after: T): string {
  const synthesize = (argument: T): string => Yaml.stringify(...manifestsOf((chart) => program(chart, argument)));
  return planText(planOf(synthesize(before), synthesize(after))).replace(/\s+/g, ' ');
}
