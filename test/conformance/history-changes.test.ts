import { execFileSync } from 'child_process';
import { writeFileSync } from 'fs';
import { join } from 'path';
import { changesIn } from '../../conformance/history-changes';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const git = (...args: string[]) =>
  execFileSync('git', ['-C', folder(), '-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args]);

test('the changes of sets are found, and those of templates and other files are not', () => {
  git('init', '-q');
  const commit = (texts: { readonly [path: string]: string }) => {
    for (const [path, text] of Object.entries(texts)) writeFileSync(join(folder(), path), text);
    git('add', '.');
    git('commit', '-qm', 'a change');
  };
  commit({
    'set.yaml': 'kind: StatefulSet\na: 1\n',
    'chart.yaml': 'kind: StatefulSet\na: {{ 1 }}\n',
    'other.yaml': 'a: 1\n',
  });
  commit({
    'set.yaml': 'kind: StatefulSet\na: 2\n',
    'chart.yaml': 'kind: StatefulSet\na: {{ 2 }}\n',
    'other.yaml': 'a: 2\n',
  });
  commit({ 'new.yaml': 'kind: StatefulSet\n' });
  expect([...changesIn(folder())]).toEqual([
    {
      commit: expect.stringMatching(/^[0-9a-f]{40}$/),
      path: 'set.yaml',
      old: 'kind: StatefulSet\na: 1\n',
      new: 'kind: StatefulSet\na: 2\n',
    },
  ]);
});
