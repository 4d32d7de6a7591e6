/** Goal: Grafana's SDK accepts the dashboard of each engine, and Prometheus each of its queries. */
import { spawnSync } from 'node:child_process';
import { Testing } from 'cdk8s';
import { addOn } from './programs';
import { ENGINES } from '../engines';
import { installed } from '../engines/shared/servers';
import { addExample } from '../fixture/example';

const run = (command: string, input: string) =>
  spawnSync('sh', ['-c', `cat | ${command}`], { input, encoding: 'utf8' });

test.each(ENGINES)('$name', (engine) => {
  const { servers } = addExample(Testing.chart(), engine, { props: { metrics: true } });
  const [text] = Object.values<string>(servers.addDashboard().toJson().data);
  const read = `${addOn('read-dashboard')}/read-dashboard`;
  expect(run(read, text)).toMatchObject({ status: 0, stderr: '' });
  expect(run(read, text.replace('gridPos', 'position')).stderr).toContain('position');

  const { panels } = JSON.parse(text.replaceAll('$__rate_interval', '1m'));
  const rules = panels.map(({ id, targets }: any) => ({ record: `panel_${id}`, expr: targets[0].expr }));
  const check = `${installed('prometheus')}/programs/bin/promtool check rules /dev/stdin`;
  const { stdout, stderr } = run(check, JSON.stringify({ groups: [{ name: 'panels', rules }] }));
  expect(stdout + stderr).toContain(`SUCCESS: ${panels.length} rules`);
});
