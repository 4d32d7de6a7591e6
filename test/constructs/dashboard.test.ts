import { Chart, Testing } from 'cdk8s';
import { ENGINES } from '../engines';
import { addExample } from '../fixture/example';
import { PRODUCTION, run } from '../own-databases/program';

const isDashboard = ({ metadata }: any) => metadata.name === 'orders-dashboard';
const read = ({ data }: any) => JSON.parse(Object.values<string>(data)[0]);
const titlesOf = (configMap: any): string[] => read(configMap).panels.map(({ title }: any) => title.split(':')[0]);

test('it follows later calls, and changes no pod', () => {
  const { objects, warnings } = run(PRODUCTION.replace('orders.addCertificate', 'orders.addDashboard(); $&'));
  const dashboard = objects.find(isDashboard);
  expect(warnings).toEqual([]);
  expect(dashboard.metadata.labels.grafana_dashboard).toBe('1');
  expect(titlesOf(dashboard).join(', ')).toBe(
    'Ready servers, Age of the last backup, Age of the last verification, Writes, Lag, Connections, Disk',
  );
  const specs = (all: any[]) => all.filter((each) => !isDashboard(each)).map(({ spec }) => spec);
  expect(specs(objects)).toEqual(specs(run(PRODUCTION).objects));
});

test('labels replace that of the sidecar', () => {
  const { objects } = run(`${PRODUCTION} orders.addDashboard({ labels: { team: 'shop' } })`);
  const { labels } = objects.find(isDashboard).metadata;
  expect([labels.team, labels.grafana_dashboard]).toEqual(['shop', undefined]);
});

test('without metrics it warns, unless the program says so', () => {
  const program = PRODUCTION.replace(/orders.addMonitor.*/, 'orders.addDashboard();');
  const { objects, warnings } = run(program.replace(/metricsClients.*/, ''));
  expect(warnings).toEqual([expect.stringContaining('Call addMonitor(), or write metrics: false')]);
  expect(titlesOf(objects.find(isDashboard))).not.toContain('Writes');
  expect(run(program.replace(/metricsClients.*/, 'metrics: false,')).warnings).toEqual([]);
});

describe.each(ENGINES)('$name', (engine) => {
  function dashboardIn(namespace?: string): any {
    const chart = new Chart(Testing.app(), 'shop', { namespace });
    return addExample(chart, engine, { props: { metrics: true } })
      .servers.addDashboard()
      .toJson();
  }

  test('has its writes, in a text that neither Flux nor Helm would change', () => {
    const dashboard = dashboardIn();
    expect(titlesOf(dashboard)).toContain('Writes');
    expect(Object.values(dashboard.data).join()).not.toMatch(/\$\{|\$\$|\{\{/);
    const { panels, templating } = read(dashboard);
    expect(templating.list.map(({ name }: any) => name)).toEqual(['datasource', 'namespace']);
    for (const { targets } of panels) expect(targets[0].expr).toContain('namespace="$namespace"');
  });

  if (engine.name !== 'postgresql') return;
  test('two stages differ in their file, uid and title', () => {
    const stages = ['staging', 'production'].map(dashboardIn);
    const names = stages.flatMap((each) => [...Object.keys(each.data), read(each).uid, read(each).title]);
    expect(new Set(names).size).toBe(6);
  });
});
