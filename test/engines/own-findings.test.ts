/** Goal: the checker objects to nothing that the construct itself has written. */
import { Size, Testing } from 'cdk8s';
import { ENGINES } from '.';
import { engineOf, secretsOf } from './shared/descriptor';
import { StatefulDatabase } from '../../src';
import { planText } from '../../src/report/plan/text';
import { planOf } from '../plan/manifests';
import { shop, yamlOf } from '../prove/rules/database';
import { diagnosticsOf } from '../prove/rules/sound';

test.each(ENGINES)('$name has no finding with the latest defaults', (descriptor) => {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', {
    engine: engineOf(descriptor),
    replicas: 3,
    storage: Size.gibibytes(10),
    ...secretsOf(descriptor),
  });
  expect(diagnosticsOf(yamlOf(Testing.synth(chart))).map(({ message }) => message)).toEqual([]);
});

test('the name of a Secret is no password, but another value of that variable is', () => {
  const leaksIn = (text: string) => planText(planOf('', text)).match(/\w*SECRET(?=\s+of\s+container)/g);
  expect(leaksIn(shop())).toBeNull();
  expect(leaksIn(shop().replace(/(?<="name":"SECRET","value":")db-accounts/, 'hunter2'))).toEqual(['SECRET']);
});
