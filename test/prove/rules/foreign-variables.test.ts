import { env, one, saidBy } from './server';

it.each([
  ['opensearchproject/opensearch:2.19.1', 'ES_JAVA_OPTS', 'OPENSEARCH_JAVA_OPTS'],
  ['elasticsearch:8.15.0', 'OPENSEARCH_JAVA_OPTS', 'ES_JAVA_OPTS'],
  ['mysql:8.4.3', 'MARIADB_DATABASE', 'MYSQL_DATABASE'],
])('%s does not read %s, but %s', (image, ignored, own) => {
  const said = (...names: string[]) =>
    saidBy('hygiene/variables')(image, { container: env(Object.fromEntries(names.map((name) => [name, 'a']))) });
  expect([said(ignored), said(own), said(ignored, own)]).toEqual([one('warning', `does not read ${ignored}`), [], []]);
});

it('the entry point of MySQL refuses to create a second root', () => {
  const said = (user: string) =>
    saidBy('hygiene/required-variables')('mysql:8.4.3', {
      container: env({ MYSQL_ROOT_PASSWORD: 'a', MYSQL_USER: user }),
    });
  expect([said('root'), said('shop')]).toEqual([one('warning', 'with MYSQL_USER=root'), []]);
});
