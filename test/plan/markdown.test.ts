import { SET, changed, planOf } from './manifests';
import { planView } from '../../src/report/html/plan-view';
import { planMarkdown } from '../../src/report/plan/markdown';
import { planText } from '../../src/report/plan/text';

const HOSTILE = 'x](http://evil) <img src=x> | @team `rm` \u001b[31m ::error::';

test('text from a manifest is escaped in Markdown and in a terminal', () => {
  const plan = planOf(SET, changed(SET, 'image: example.com/server:1.0', `image: ${JSON.stringify(HOSTILE)}`));
  const markdown = planMarkdown(plan);
  for (const part of ['](', '<img', '@team', '`rm`', '\u001b', 'http://']) expect(markdown).not.toContain(part);
  expect(planText(plan)).not.toContain('\u001b');
});

test('commands are in a code block, and sets that fail are open', () => {
  const markdown = planMarkdown(planOf(SET, changed(SET, '10Gi', '20Gi')));
  expect(markdown).toContain('<details open>');
  expect(markdown).toMatch(
    /```sh\nkubectl patch pvc data-db-0 .*\n[^`]*kubectl delete statefulset db --cascade=orphan\n# merge.*\nuntil .*\n```/,
  );
});

test('a comment and a page name what could not be compared', () => {
  const plan = planOf('kind: {{ .Values.kind }}', SET);
  expect(plan.exitCode).toBe(3);
  const [{ message, advice }] = plan.diagnostics;
  for (const text of [planMarkdown({ ...plan, sets: [] }), JSON.stringify(planView({ ...plan, sets: [] }))]) {
    expect(text).toContain(message);
    expect(text).toContain(advice);
  }
});
