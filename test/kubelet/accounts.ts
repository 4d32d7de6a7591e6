import { Store } from './volumes';

/**
 * Stands in for the Deployment `<name>-accounts`, which needs an API server: returns the Secrets that the servers
 * mount, with the passwords from the Secrets of the test. It generates none.
 */
export function copiedPasswords({ configMaps, secrets }: Store): Store['secrets'] {
  return Object.fromEntries(Object.entries(configMaps).filter(([name]) => name.endsWith('-accounts')).map(([name, { sources = '' }]) => {
    const copies = sources.split('\n').map(line => line.split('\t'))
      .map(([key, target, field, , source = target, sourceField = field]) => [key, secrets[source]?.[sourceField]]);
    return [name, { ...secrets[name], ...Object.fromEntries(copies.filter(([, password]) => password)) }];
  }));
}
