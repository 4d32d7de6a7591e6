import * as cdk8s from 'cdk8s';
import * as library from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { policiesBeside } from '../../src/library/charts';
import { snippet } from '../docs/manual';

/** The manual's database for production, with an application. */
export const WITH_GUARANTEES = `${snippet('how-to/run-a-database', 'const bucket')}
const shop = orders.addDatabase('shop');
const containers = [{ image: 'shop/api:1.0.0', securityContext: { user: 1000 } }];
const api = new Deployment(chart, 'api', { metadata: { name: 'api' }, containers });
shop.connect(api);
`;

/** The same without its stated guarantees and their spread, which would stop most changes before any other rule. */
export const PRODUCTION = WITH_GUARANTEES.replace(/^orders\.require\([^]*?^\);\n|^ {2}topologySpread.*\n/gm, '');

/** Runs JavaScript that has `app` and `chart`, and the names of the library and its peers. */
export function run(program: string): { objects: any[]; warnings: string[] } {
  const { mock } = jest.spyOn(process, 'emitWarning').mockImplementation().mockClear();
  const app = new cdk8s.App();
  const chart = new cdk8s.Chart(app, 'shop', { namespace: 'shop' });
  new Function('names', `with (names) { ${program} }`)({ ...cdk8s, ...kplus, ...library, app, chart });
  return { objects: [...policiesBeside(chart), ...chart.toJson()], warnings: mock.calls.map(([text]) => String(text)) };
}

export const asText = (objects: readonly object[]): string =>
  objects.map((each) => JSON.stringify(each)).join('\n---\n');

export const manifestsOf = (program: string): string => asText(run(program).objects);
