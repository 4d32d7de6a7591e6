import { readFileSync } from 'fs';
import { join } from 'path';
import { Size, Testing } from 'cdk8s';
import { deployment, named, variablesOf } from './clients';
import { Credentials, DatabaseEngine, Engine, StatefulDatabase } from '../../src';

/** Goal: the page names the variables and the URL that each engine gives, and its host is a Service with that port. */
const PAGE = readFileSync(join(__dirname, '../../docs/how-to/connect-an-application.md'), 'utf8');

test.each<[string, DatabaseEngine]>([
  ['Valkey, Redis', Engine.valkey({ version: '9.1', sentinel: false })],
  ['the same with Sentinel', Engine.valkey({ version: '9.1' })],
  ["with `service: 'sentinel'`", Engine.valkey({ version: '9.1' })],
  ['PostgreSQL', Engine.postgresql({ version: '17' })],
  ['MySQL, MariaDB', Engine.mysql({ version: '8.4' })],
  ['MySQL, MariaDB', Engine.mariadb({ version: '11.8' })],
  ['MongoDB', Engine.mongodb({ version: '8.0' })],
])('%s', (title, engine) => {
  const chart = Testing.chart();
  const shop = new StatefulDatabase(chart, 'db', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(1),
    credentials: Credentials.generated(),
  }).addDatabase('shop', { user: 'clerk' });
  const service = title.includes('service:') ? 'sentinel' : undefined;
  shop.connect(deployment(chart, 'plain'), { service });
  shop.connect(deployment(chart, 'api'), { url: 'URL', service });
  const objects = Testing.synth(chart);
  const [, variables, pattern] = PAGE.split('\n')
    .find((line) => line.startsWith(`| ${title} |`))!
    .split(' | ');
  expect(Object.keys(variablesOf(named(objects, 'plain')))).toEqual(
    expect.arrayContaining(variables.match(/(?<=`)[A-Z_]+(?=`)/g)!),
  );

  const { URL: url } = variablesOf(named(objects, 'api'));
  const { hostname, port } = new URL(url);
  const parts: { [word: string]: string } = {
    USER: 'clerk',
    PASSWORD: '$(URL_PASSWORD)',
    HOST: hostname,
    DATABASE: 'shop',
    NAME: 'db',
    PATH: '/etc/db-authority/ca.crt',
  };
  expect(url).toBe(pattern.split('`')[1].replace(/[A-Z]{4,}/g, (word) => parts[word]));
  expect(
    objects.find(({ kind, metadata }) => kind === 'Service' && metadata.name === hostname).spec.ports[0],
  ).toMatchObject({ port: Number(port) });
});
