/** Goal: resolvers, dependencies and JSON patches work as they do for any other construct. */
import { ApiObject, App, Chart, IResolver, JsonPatch, Size } from 'cdk8s';
import { Backups, Bucket, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { deployment } from '../connections/clients';

const REQUIRED = { replicas: 2, storage: Size.gibibytes(1) };
const POD = '/spec/template';

function program(props: Partial<StatefulDatabaseProps> = {}, resolvers: IResolver[] = []) {
  const chart = new Chart(new App({ resolvers }), 'shop');
  const db = new StatefulDatabase(chart, 'db', { ...REQUIRED, engine: Engine.postgresql({ version: '17' }), ...props });
  const shop = db.addDatabase('shop');
  const api = deployment(chart);
  db.addPooler();
  shop.connect(api);
  return { chart, db, api, migration: shop.migrate(api, { args: ['migrate'] }) };
}

const titles = (chart: Chart): string[] => chart.toJson().map(({ kind, metadata }) => `${kind} ${metadata.name}`);
const setOf = (chart: Chart) => chart.toJson().find(({ kind }) => kind === 'StatefulSet');

afterEach(() => jest.restoreAllMocks());

describe('a resolver', () => {
  const mirror = (prefix: string, only = /./): IResolver => ({
    resolve(context) {
      const { key, value } = context;
      if (key.at(-1) === 'image' && only.test(value) && !value.startsWith(prefix)) context.replaceValue(prefix + value);
    },
  });

  // That of the AWS CDK resolves only a value that is one whole token.
  test('gets each token as a whole value', () => {
    const token = '${Token[TOKEN.1]}';
    const backups = Backups.toBucket(Bucket.s3({ name: token, region: token, secretName: token }));
    const { chart } = program(
      {
        backups,
        labels: { team: token },
        imagePullSecretNames: [token],
        tlsSecretName: token,
        priorityClassName: token,
      },
      [{ resolve: (context) => context.value === token && context.replaceValue('resolved') }],
    );
    expect(JSON.stringify(chart.toJson()).match(/.{50}Token\[/g)).toBeNull();
    expect(setOf(chart).spec.template.metadata.labels.team).toBe('resolved');
  });

  test('reaches each image', () => {
    const backups = Backups.toBucket(Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' }));
    const { chart } = program({ backups }, [mirror('mirror.test/')]);
    const images = JSON.stringify(chart.toJson()).match(/(?<="image":")[^"]+/g)!;
    expect(images.length).toBeGreaterThan(10);
    expect(images.filter((image) => !image.startsWith('mirror.test/'))).toEqual([]);
  });

  test('renames an immutable Job whose added container it changes', () => {
    const nameWith = (prefix: string) => program({}, [mirror(prefix, /curl/)]).migration.toJson().metadata.name;
    expect(nameWith('a.test/')).not.toBe(nameWith('b.test/'));
  });

  test('sees neither the value of a patch, as in cdk8s, nor the variables of scripts', () => {
    const seen: unknown[] = [];
    const { chart, migration } = program({}, [{ resolve: ({ value }) => void seen.push(value) }]);
    migration.addJsonPatch(JsonPatch.add(`${POD}/spec/initContainers/0/workingDir`, '/patched'));
    expect(JSON.stringify(chart.toJson())).toContain('/patched');
    expect(seen.filter((value) => typeof value === 'string' && /^\/patched$|\$\{/.test(value))).toEqual([]);
  });
});

describe('addDependency', () => {
  test('puts an application, and what depends on that, after the whole database', () => {
    const { chart, db, api } = program();
    const last = new ApiObject(chart, 'last', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'last' } });
    last.addDependency(api);
    api.node.addDependency(db);
    expect(titles(chart).slice(-2)).toEqual([`Deployment ${api.name}`, 'ConfigMap last']);
  });

  test('orders two databases, each with its scripts last', () => {
    const { chart, db } = program();
    const engine = Engine.valkey({ version: '9.1' });
    db.node.addDependency(new StatefulDatabase(chart, 'cache', { ...REQUIRED, replicas: 3, engine }));
    expect(titles(chart).filter((title) => /^StatefulSet|-configuration$/.test(title))).toEqual([
      'StatefulSet cache',
      'ConfigMap cache-configuration',
      'StatefulSet db',
      'ConfigMap db-configuration',
    ]);
  });
});

describe('a JSON patch', () => {
  test('removes an annotation that the library adds later', () => {
    const { chart, db } = program();
    const keys = () => Object.keys(setOf(chart).spec.template.metadata.annotations);
    expect(keys()).toContain('sidecar.istio.io/nativeSidecar');
    ApiObject.of(db).addJsonPatch(JsonPatch.remove(`${POD}/metadata/annotations/sidecar.istio.io~1nativeSidecar`));
    expect(keys()).not.toContain('sidecar.istio.io/nativeSidecar');
  });

  test('that removes another such field gets a warning, and one that sets it takes effect', () => {
    const warning = jest.spyOn(process, 'emitWarning').mockImplementation();
    const { chart, db } = program();
    const path = `${POD}/spec/containers/0/terminationMessagePolicy`;
    ApiObject.of(db).addJsonPatch(JsonPatch.remove(path));
    chart.toJson();
    expect(warning).toHaveBeenCalledWith(expect.stringMatching(/^shop\/db\/Workload.*Policy' has no effect/));
    ApiObject.of(db).addJsonPatch(JsonPatch.add(path, 'File'));
    expect(setOf(chart).spec.template.spec.containers[0].terminationMessagePolicy).toBe('File');
  });

  test('without a target is an error of its own construct', () => {
    const { chart, migration } = program();
    const path = `${POD}/spec/initContainers/1/workingDir`;
    migration.addJsonPatch(JsonPatch.add('/spec/backoffLimit', 1), JsonPatch.add(path, '/'));
    expect(() => chart.toJson()).toThrow(new RegExp(`^${migration.node.path}: the JSON patch 'add ${path}' does not`));
  });
});
