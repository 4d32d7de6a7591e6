/** Goal: each alert leads to a section of the page for the person on call. inventory.test.ts covers its commands. */
import { snippet, textOf } from './manual';
import { synthesized } from './program';
import { read, repositoryFiles } from '../../projenrc/files';
import { SECTIONS } from '../../src/constructs/alerts/runbook';

const EXAMPLE = snippet('how-to/run-a-database', 'const bucket');
const rulesWith = (url: string): any[] =>
  synthesized(
    `${EXAMPLE.replace('addAlerts({', `$& runbookUrl: '${url}',`)} orders.addDatabase('shop'); orders.addPooler();`,
    'shop',
  ).find(({ kind }) => kind === 'PrometheusRule').spec.groups[0].rules;

test('the sections have the alerts of the source, as the table of the page lists them', () => {
  const inSource = repositoryFiles()
    .filter((path) => /^src\/constructs\/.*\.ts$/.test(path))
    .flatMap((path) => read(path).match(/(?<=alert: ')\w+/g) ?? []);
  expect(SECTIONS.flatMap(({ alerts }) => alerts).sort()).toEqual([...new Set(inSource)].sort());
  const rows = [...textOf('how-to/on-call').matchAll(/^\| \[.*\]\(#(.*)\) \| (.*) \|$/gm)];
  expect(SECTIONS).toMatchObject(rows.map(([, anchor, alerts]) => ({ anchor, alerts: alerts.match(/\w+/g) })));
});

test('each alert has the first command of the page, and the address that the user sets', () => {
  const rules = rulesWith('https://wiki.example.com/on-call');
  const command = snippet('how-to/on-call', 'kubectl get po,', { ' 2>&1': ' -n shop 2>&1' }).trim();
  for (const { annotations } of rules) expect(annotations.description).toContain(command);
  expect(rules.find(({ alert }) => alert === 'DatabasePoolerDown').annotations.runbook_url).toBe(
    'https://wiki.example.com/on-call#a-pod-or-a-rollout-is-stuck',
  );
  expect(() => rulesWith('wiki#top')).toThrow('Write the address of a page');
});
