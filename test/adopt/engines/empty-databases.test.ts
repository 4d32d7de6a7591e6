/** The releases without a tested migration, which get an empty database. */
import { EXIT } from '../../../src/manifest/exit-code';
import { adopted, fieldsOf, find, manifestOf, serverOf } from '../adopted';
import { rendering } from '../releases';

describe.each([
  {
    name: 'rabbitmq-3.8',
    replicas: 3,
    setting: 'consumer_timeout',
    obstacle: [{ name: 'RABBITMQ_COMMUNITY_PLUGINS', value: 'https://example.com/a.ez' }],
  },
  { name: 'zookeeper', replicas: 3, setting: 'tickTime=3000', obstacle: [{ name: 'ZOO_ENABLE_AUTH', value: 'yes' }] },
  {
    name: 'etcd',
    replicas: 3,
    setting: 'auto-compaction-retention=5m',
    obstacle: [{ name: 'ETCD_DISASTER_RECOVERY', value: 'yes' }],
  },
  { name: 'kafka', replicas: 3, setting: 'log.retention.hours=24' },
  {
    name: 'elasticsearch',
    replicas: 4,
    setting: 'action.auto_create_index',
    obstacle: [{ name: 'ELASTICSEARCH_PLUGINS', value: 'analysis-icu' }],
  },
])('$name', ({ name, replicas, setting, obstacle = [] }) => {
  const old = rendering(name);
  serverOf(old).env.push(...obstacle);
  const result = adopted(old);
  const objects = manifestOf(result);

  test('the database has the settings of the release, and there are no steps', () => {
    expect(find(objects, 'StatefulSet').spec.replicas).toBe(replicas);
    expect(JSON.stringify(objects)).toContain(setting);
    expect(result.adoption).toMatchObject({
      way: [],
      back: [],
      ownMeans: expect.any(String),
      exitCode: EXIT.inconclusive,
    });
  });

  test('applying it changes no old object, and no old Service leads to its pods', () => {
    const titles = (some: any[]): string[] => some.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
    expect(titles(objects).filter((title) => titles(old).includes(title))).toEqual([]);
    const { labels } = find(objects, 'StatefulSet').spec.template.metadata;
    for (const { spec } of old.filter(({ kind }) => kind === 'Service'))
      expect(labels).not.toMatchObject(spec.selector);
  });
});

test('an unknown variable is open, and one that may have a password is not copied', () => {
  const objects = rendering('kafka');
  serverOf(objects).env.push(
    { name: 'COLOUR', value: 'red' },
    { name: 'KAFKA_CFG_DELEGATION_TOKEN_SECRET_KEY', value: 'hidden-5f81' },
  );
  const result = adopted(objects);
  expect(fieldsOf(result, 'open')).toEqual(
    expect.arrayContaining(
      ['COLOUR', 'KAFKA_CFG_DELEGATION_TOKEN_SECRET_KEY'].map((each) => `containers[kafka].env[${each}]`),
    ),
  );
  expect(JSON.stringify(result)).not.toContain('hidden-5f81');
});
