import { settingsText } from '../../src/subject/mounted-scripts';

const CODE = 'case $1 in\n  cluster_name:*) ;;\nesac\nport=$2\nCLUSTER_ID=$(cat /id)\n';

test.each([
  ['its extension', '/scripts/start.sh', CODE, []],
  ['its first line', '/scripts/start', `#!/usr/bin/env bash\n${CODE}`, []],
  ['the shell that runs it', '/scripts/start', CODE, ['/bin/sh', '-e', '/scripts/start']],
  ['the extension of another language', '/scripts/agent.py', 'port = 7010\nPORT=1\n', []],
])('a script has no settings, known by %s', (_, path, file, command) => {
  expect(settingsText(path, file, command)).toBe('');
});

test('here-documents and variables with literal values are settings', () => {
  const file = 'MAX_HEAP_SIZE="4G"\ncat > redis.conf <<-\'END\'\nappendonly yes\nEND\ngrep x <<< text\nsave now\n';
  expect(settingsText('/scripts/start.sh', file, [])).toBe('MAX_HEAP_SIZE="4G"\nappendonly yes');
});

test('a configuration file is read whole, also as the argument of a script', () => {
  expect(settingsText('/etc/redis.conf', 'appendonly yes\n', ['sh', '/scripts/start', '/etc/redis.conf'])).toBe(
    'appendonly yes\n',
  );
});
