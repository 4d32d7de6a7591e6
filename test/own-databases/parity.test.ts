/** Goal: a mistake that is caught in a plain manifest of a server is caught in each mode of its construct. */
import { App, Chart, Duration, Size } from 'cdk8s';
import { Choices, Mistake, MISTAKES } from './mistakes';
import { Claim, Credentials, StatefulDatabase } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { Engine, engineOf as factsOf } from '../../src/images';
import { imageFactsOf } from '../../src/images/data-folders';
import { affectedBy, isSerious } from '../../src/plan/report';
import { ENGINES } from '../engines';
import { Descriptor, engineOf } from '../engines/shared/descriptor';
import { planOf } from '../plan/manifests';
import { asText } from './program';

interface Mode {
  readonly options?: object;
  readonly props?: object;
}

const STANDALONE: Mode = { options: { standalone: true }, props: { replicas: 1 } };
const ASYNCHRONOUS = { asynchronous: { options: { asynchronous: true } } };
const OTHER_MODES: { readonly [engine: string]: { readonly [name: string]: Mode } } = {
  mariadb: ASYNCHRONOUS,
  mysql: ASYNCHRONOUS,
  postgresql: { standalone: STANDALONE, fixed: { props: { credentials: Credentials.fromSecretName('own') } } },
  valkey: { standalone: STANDALONE, fixed: { options: { sentinel: false } } },
};

function plainManifest(descriptor: Descriptor, replicas: number, choices: Choices): string {
  const { version = descriptor.version, settings = {}, variables = {}, user = 999 } = choices;
  const { image } = engineOf(descriptor, { version });
  const [port = 1] = Object.values(factsOf({ name: '', image })!.clientPorts ?? {});
  const folder = imageFactsOf({ name: '', image })?.folders[0];
  const container = {
    name: 'server',
    image,
    args: Object.entries(settings).flatMap(([name, value]) =>
      descriptor.name === 'valkey' ? [`--${name}`, value] : `--${name}=${value}`,
    ),
    env: Object.entries(variables).map(([name, value]) => ({ name, value })),
    readinessProbe: { tcpSocket: { port } },
    resources: { limits: { memory: '4Gi' } },
    volumeMounts: [{ name: 'data', mountPath: folder?.path ?? '/data' }],
  };
  const pod = {
    containers: [container],
    terminationGracePeriodSeconds: choices.graceSeconds,
    securityContext: { runAsUser: user, fsGroup: user },
    volumes: choices.hasNoClaim && [{ name: 'data', emptyDir: {} }],
  };
  const claim = {
    accessModes: ['ReadWriteOnce'],
    storageClassName: choices.storageClass,
    resources: { requests: { storage: '10Gi' } },
  };
  const labels = { app: 'db' };
  const spec = {
    replicas,
    serviceName: 'db',
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: pod },
    volumeClaimTemplates: choices.hasNoClaim ? [] : [{ metadata: { name: 'data' }, spec: claim }],
  };
  return asText([{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }]);
}

function program(descriptor: Descriptor, { options, props }: Mode, choices: Choices): string {
  const { version = descriptor.version, settings, variables = {}, graceSeconds, user } = choices;
  const chart = new Chart(new App(), 'test');
  const option = descriptor.name === 'postgresql' ? 'parameters' : 'configuration';
  const { workload } = new StatefulDatabase(chart, 'db', {
    engine: engineOf(descriptor, { ...options, version, [option]: settings }),
    replicas: 3,
    storage: Size.gibibytes(10),
    resources: { memory: { limit: Size.gibibytes(4) } },
    clients: [kplus.Pods.select(chart, 'api', { labels: { app: 'api' } })],
    tlsSecretName: descriptor.needsTls ? 'certificate' : undefined,
    storageClassName: choices.storageClass,
    claim: choices.hasNoClaim && Claim.none(),
    terminationGracePeriod: graceSeconds ? Duration.seconds(graceSeconds) : undefined,
    securityContext: user ? { user, group: user, fsGroup: user } : undefined,
    ...props,
  });
  for (const [name, value] of Object.entries(variables)) {
    workload.containers[0].env.addVariable(name, kplus.EnvValue.fromValue(value));
  }
  const errors = chart.node.findAll().flatMap(({ node }) => node.validate());
  if (errors.length > 0) throw new Error(`test/db: ${errors}`);
  return asText(chart.toJson());
}

const ANSWERS = ['passes', 'is named', 'is stopped'];

function objections(before: string, after: string): { text: string; fails: boolean }[] {
  return affectedBy(planOf(before, after))
    .flatMap(({ consequences }) => consequences)
    .filter((each) => isSerious(each) || each.rule === 'finding')
    .flatMap(({ details, fails }) => details.map(({ lines }) => ({ text: lines.join(), fails })));
}

/** For a new database, only the objections count that it does not get without the mistake. */
function answerOfPlan(write: (choices: Choices) => string, { before, after }: Mistake): string {
  const usual = before ? [] : objections('', write({})).map(({ text }) => text);
  const found = objections(before ? write(before) : '', write(after)).filter(({ text }) => !usual.includes(text));
  return ANSWERS[Math.max(0, ...found.map(({ fails }) => (fails ? 2 : 1)))];
}

function answerToProgram(descriptor: Descriptor, mode: Mode, mistake: Mistake): string {
  const { mock } = jest.spyOn(process, 'emitWarning').mockImplementation().mockClear();
  try {
    const answer = answerOfPlan((choices) => program(descriptor, mode, choices), mistake);
    return answer === 'passes' && mock.calls.some(([text]) => !String(text).includes('is experimental'))
      ? 'is named'
      : answer;
  } catch (error) {
    if (!String(error).includes('test/db')) throw error;
    return 'is stopped';
  }
}

describe.each(ENGINES)('$name', (descriptor) => {
  const facts = Object.keys(factsOf({ name: '', image: engineOf(descriptor).image })!) as (keyof Engine)[];
  const rowOf = (fact: keyof Engine) => MISTAKES[fact][descriptor.name] ?? MISTAKES[fact].all;
  const mistakes = facts.map(rowOf).flatMap((row) => (typeof row === 'object' ? row : []));

  test('each fact has its mistakes, or a reason', () => expect(facts.filter((fact) => !rowOf(fact))).toEqual([]));

  describe.each(Object.entries<Mode>({ default: {}, ...OTHER_MODES[descriptor.name] }))('%s', (name, mode) => {
    test('passes without a mistake', () => {
      expect(answerToProgram(descriptor, mode, { before: {}, after: { graceSeconds: 999 } })).toBe('passes');
    });

    test.each(mistakes)('%j', (mistake) => {
      const replicas = mode === STANDALONE ? 1 : 3;
      const cluster = mistake.clusterOption === undefined ? {} : { [mistake.clusterOption]: 'db' };
      const write = (choices: Choices) =>
        plainManifest(descriptor, replicas, { ...choices, settings: { ...cluster, ...choices.settings } });
      const plain = answerOfPlan(write, mistake);
      expect(plain).not.toBe('passes');
      const enough =
        (mistake.harmless?.[name] ?? mistake.harmless?.all) ? ['passes'] : ANSWERS.slice(ANSWERS.indexOf(plain));
      expect(enough).toContain(answerToProgram(descriptor, mode, mistake));
    });
  });
});
