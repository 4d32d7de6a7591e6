import { Testing } from 'cdk8s';
import { ShopChart } from '../../examples/shop/main';
import '../../src/jest';
import { refusals } from '../constructs/support';

test('the API server accepts the shop, and no rule objects to it', () => {
  const objects = Testing.synth(new ShopChart(Testing.app(), 'shop'));
  expect(refusals('1.34', objects)).toEqual([]);
  expect(objects).toBeProved({ scenarios: ['bootstrap'] });
});
