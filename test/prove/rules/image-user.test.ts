import { Size, Testing } from 'cdk8s';
import { ConfigMap, Volume } from 'cdk8s-plus-28';
import { advisedBy, evaluate, findingsBy, yamlOf } from './database';
import { one, other, saidBy } from './server';
import { Credentials, type DatabaseEngine, Engine, StatefulDatabase } from '../../../src';
import { opensearch } from '../../engines/opensearch/descriptor';
import { engineOf } from '../../engines/shared/descriptor';

const said = saidBy('hygiene/image-user');
const NON_ROOT = 'securityContext: {runAsNonRoot: true}';

it('reports runAsNonRoot of the pod or the container', () => {
  expect(said('postgres:17', { pod: NON_ROOT })).toEqual(one('error', 'postgres:17 starts as root'));
  expect(said('redis:7.4', { container: NON_ROOT })).toHaveLength(1);
});

it.each([
  ['a user', 'postgres:17', { pod: NON_ROOT, container: 'securityContext: {runAsUser: 999}' }],
  ['a container that is exempt', 'postgres:17', { pod: NON_ROOT, container: 'securityContext: {runAsNonRoot: false}' }],
  ['an image with a user', 'elasticsearch:8.15.0', { pod: NON_ROOT }],
  ['an unknown image', 'registry.example/app:1', { pod: NON_ROOT }],
  ['OpenShift', 'postgres:17', { pod: NON_ROOT, objects: [other('route.openshift.io/v1 Route', 'web')] }],
])('accepts %s', (_, image, parts) => expect(said(image, parts)).toEqual([]));

describe.each([Engine.mysql({ version: '8.4' }), Engine.mariadb({ version: '11.8' })])(
  '$applicationName under a user without a name',
  (engine) => {
    const OTHER_USER = 'securityContext: { user: 1001, fsGroup: 1001 }';

    function check(typed: string, { mountsUsers = false, platform = '' } = {}) {
      const chart = Testing.chart();
      const props = {
        engine,
        replicas: 3,
        storage: Size.gibibytes(1),
        credentials: Credentials.fromSecretName('passwords'),
        ...evaluate(typed),
      };
      const { workload } = new StatefulDatabase(chart, 'db', props);
      const users = Volume.fromConfigMap(chart, 'volume', ConfigMap.fromConfigMapName(chart, 'users', 'users'));
      if (mountsUsers) workload.containers[0].mount('/etc/passwd', users, { subPath: 'passwd' });
      return findingsBy('hygiene/image-user', `${yamlOf(Testing.synth(chart))}---\n${platform}`);
    }

    it('fails, until the printed line is written', () => {
      const findings = check(OTHER_USER);
      expect(findings).toMatchObject([{ severity: 'error' }]);
      expect(check(advisedBy(findings))).toEqual([]);
    });

    it('passes with a file of users, with another image, and with CRI-O', () => {
      expect(check(OTHER_USER, { mountsUsers: true })).toEqual([]);
      expect(check(`${OTHER_USER}, image: 'registry.example/server:1'`)).toEqual([]);
      expect(
        check(OTHER_USER, {
          platform: other('Node', 'a', 'status: {nodeInfo: {containerRuntimeVersion: "cri-o://1.34.0"}}'),
        }),
      ).toEqual([]);
    });
  },
);

function database(engine: DatabaseEngine, typed: string): string {
  const chart = Testing.chart();
  const secrets = { credentials: Credentials.fromSecretName('passwords'), tlsSecretName: 'certificates' };
  new StatefulDatabase(chart, 'db', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(1),
    ...secrets,
    ...evaluate(typed),
  });
  return yamlOf(Testing.synth(chart));
}

it('accepts any user for asynchronous MySQL', () => {
  const engine = Engine.mysql({ version: '8.4', asynchronous: true });
  expect(findingsBy('hygiene/image-user', database(engine, 'securityContext: { user: 1001 }'))).toEqual([]);
});

it('leads OpenSearch on OpenShift to its own user and another SCC', () => {
  const onOpenShift = (typed: string) =>
    `${database(engineOf(opensearch), typed)}---\n${other('route.openshift.io/v1 Route', 'web')}\n`;
  const findings = findingsBy('hygiene/image-user', onOpenShift('securityContext: {}'));
  expect(findings).toMatchObject([{ severity: 'error' }]);
  const withUser = onOpenShift(advisedBy(findings));
  expect(findingsBy('hygiene/image-user', withUser)).toEqual([]);
  const bindings = findingsBy('hygiene/openshift-user', withUser).map(({ advice }, index) => {
    const [, role, account] = /ClusterRole (\S+) for the ServiceAccount (\S+)/.exec(advice!)!;
    const fields = `roleRef: {kind: ClusterRole, name: "${role}"}, subjects: [{kind: ServiceAccount, name: ${account}}]`;
    return `---\n${other('rbac.authorization.k8s.io/v1 RoleBinding', `scc-${index}`, fields)}`;
  });
  expect(bindings).not.toEqual([]);
  expect(findingsBy('hygiene/openshift-user', [withUser, ...bindings].join('\n'))).toEqual([]);
});
