import { CLUSTER, kubectl, kubectlIn, patched } from '../../src/advice/kubectl';

test('a command names the namespace unless it is the default one', () => {
  expect(kubectl({ namespace: 'prod' }, 'delete pod db-2')).toBe('kubectl delete pod db-2 -n prod');
  expect(kubectl({ namespace: 'default' }, 'delete pod db-2')).toBe('kubectl delete pod db-2');
});

test('the words of a list and the namespace are quoted', () => {
  expect(kubectl({ namespace: 'a b' }, ['logs', '$(id)', "it's"])).toBe(
    String.raw`kubectl logs '$(id)' 'it'\''s' -n 'a b'`,
  );
  expect(patched(CLUSTER, 'pv', 'disk', { spec: {} })).toBe('kubectl patch pv disk --type=merge -p \'{"spec":{}}\'');
});

test('a command for a script names any namespace, before `--`', () => {
  expect(kubectlIn({ namespace: 'default' }, 'exec db-0 -- sync')).toBe('kubectl -n default exec db-0 -- sync');
});
