import { readFileSync } from 'fs';
import { join } from 'path';
import Ajv from 'ajv/dist/2020';
import { SET, changed, planOf } from './manifests';
import { HEADLINES } from '../../src/plan/report';
import { stableJson } from '../../src/report/json';

const schema = JSON.parse(readFileSync(join(__dirname, '../../docs/reference/plan.schema.json'), 'utf8'));
const validate = new Ajv().compile(schema);

test.each([
  ['a rollout', changed(SET, 'server:1.0', 'server:1.1')],
  ['a refusal', changed(SET, '10Gi', '20Gi')],
  ['a refused object', 'apiVersion: policy/v1beta1\nkind: PodDisruptionBudget\nmetadata: {name: db}\n'],
  [
    'a data loss',
    changed(SET, 'replicas: 3', 'replicas: 1\n  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}'),
  ],
  [
    'a StatefulSet that goes',
    'apiVersion: v1\nkind: Service\nmetadata: {name: db}\nspec: {clusterIP: None, selector: {app: db}}\n',
  ],
  ['input that cannot be read', '{'],
])('the plan of %s follows the schema', (_, written) => {
  const json = JSON.parse(stableJson(planOf(SET, written)));
  validate(json);
  expect(validate.errors).toBeNull();
});

test('the schema has every headline', () => {
  expect(schema.$defs.consequence.properties.headline.enum).toEqual(HEADLINES);
});
