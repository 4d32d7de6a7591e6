import { mkdtempSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, App, Chart, JsonPatch, Size, Testing, Yaml } from 'cdk8s';
import { IConstruct } from 'constructs';
import { withWeb } from './support';
import {
  AntiAffinity,
  FailOn,
  KubernetesVersion,
  Proof,
  ProofOptions,
  ReadinessModel,
  StatefulWorkload,
  UpdateStrategy,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { readManifests } from '../../src/manifest/read';
import { type ProveOptions, prove } from '../../src/prove';
import { text } from '../../src/report/prove/text';

/** A set whose pods become ready only with a majority, under OrderedReady: it never starts. */
function quorum(chart: Chart): StatefulWorkload {
  const workload = new StatefulWorkload(chart, 'quorum', {
    replicas: 3,
    readinessModel: ReadinessModel.MAJORITY,
    podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
  });
  // Remove the policy with a patch, because the construct refuses OrderedReady here.
  ApiObject.of(workload).addJsonPatch(JsonPatch.remove('/spec/podManagementPolicy'));
  workload.addContainer({
    image: 'quorum:1.0',
    readiness: kplus.Probe.fromCommand(['true']),
    liveness: kplus.Probe.fromCommand(['true']),
  });
  return workload;
}

const BOOT: ProofOptions = { scenarios: ['bootstrap'], guarantees: ['boot/completes'] };
const SERVICE: ProofOptions = { guarantees: ['network/governing-service'] };

// test/report/guarantee-list.test.ts checks what a pass prints.
beforeEach(() => void jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

test('a refuted guarantee fails the synthesis with the same report as the command line', () => {
  const chart = new Chart(Testing.app(), 'shop');
  quorum(chart);
  const yaml = Yaml.stringify(...Testing.synth(chart));
  Proof.inSynth(chart, BOOT);

  const files = [{ path: 'shop.k8s.yaml', bytes: new TextEncoder().encode(yaml) }];
  const report = prove({ ...readManifests(files), files: 1 }, BOOT as ProveOptions);
  const printed = text(report, { source: () => yaml.split('\n') });
  expect(printed).toContain('rule     boot/completes');
  let message = '';
  try {
    Testing.synth(chart);
  } catch (error) {
    message = (error as Error).message;
  }
  // Only the error names the construct and its line in the program.
  const withoutPlaces = (output: string) =>
    output.replace(/(?<=to change)\s+\S+:\d+:\d+.*/, '').replace(/^ +at +\S+\n.*\n.*\n/m, '');
  expect(withoutPlaces(message)).toBe(
    `Validation failed with the following errors:\n  [shop] not proved\n\n${withoutPlaces(printed)}`,
  );
  expect(message).toMatch(/at +test\/constructs\/proof\.test\.ts:\d+:\d+\n.* new StatefulWorkload\(/);
  expect(message).toContain('(construct shop/quorum/Resource)');
});

test('a proved app synthesizes, also with app.synthYaml, and a later change that breaks it is noticed', () => {
  const app = new App({ outdir: Testing.app().outdir });
  const chart = new Chart(app, 'shop');
  const workload = withWeb(chart, { replicas: 2 });
  Proof.inSynth(app, SERVICE);
  expect(() => app.synth()).not.toThrow();
  const yaml = app.synthYaml();
  expect(yaml).toContain('kind: StatefulSet');
  expect(Testing.synth(chart)).toHaveLength(3);

  ApiObject.of(workload).addJsonPatch(JsonPatch.replace('/spec/serviceName', 'other'));
  expect(() => app.synth()).toThrow('rule     network/governing-service');
  expect(() => app.synthYaml()).toThrow('rule     network/governing-service');
});

test('the scope given to Proof.inSynth selects the charts to prove: an app, a chart with its nested charts, or the chart of a construct', () => {
  const synthesis = (scopeOf: (app: App, outer: Chart, web: StatefulWorkload) => IConstruct) => {
    const app = Testing.app();
    const outer = new Chart(app, 'outer');
    const inner = new Chart(outer, 'inner');
    const web = withWeb(outer);
    quorum(inner);
    Proof.inSynth(scopeOf(app, outer, web), BOOT);
    return () => app.synthYaml();
  };
  expect(synthesis((app) => app)).toThrow(/quorum: FAILED, 1 thing to change\s+\S+ \(construct outer\/inner\//);
  expect(synthesis((_, outer) => outer)).toThrow('[outer] not proved');
  expect(synthesis((_app, _outer, web) => web)).not.toThrow();
});

test('an accepted finding does not fail the synthesis', () => {
  const chart = Testing.chart();
  const workload = quorum(chart);
  Proof.inSynth(chart, BOOT);
  expect(() => Testing.synth(chart)).toThrow('boot/completes');
  workload.accept('boot/completes', 'a person starts the second member by hand');
  expect(Testing.synth(chart)).toHaveLength(3);
});

test('the options have the same meaning as those of the command line', () => {
  const synthesis = (options: ProofOptions, change: (chart: Chart) => unknown = withWeb) => {
    const chart = Testing.chart();
    change(chart);
    Proof.inSynth(chart, options);
    return () => Testing.synth(chart);
  };
  expect(synthesis({ scenarios: ['no-such'] })).toThrow('[test] cannot be proved: unknown scenario no-such');
  expect(synthesis({ cluster: 'no-such.yaml' })).toThrow('[test] cannot be proved: no-such.yaml');
  expect(synthesis({ faults: -1 })).toThrow('faults is a whole number from 0 to 100, not -1');
  expect(synthesis({ ...BOOT, maxStates: 5 })).toThrow('UNDECIDED');
  expect(synthesis({ ...SERVICE, guarantees: ['hygiene/resources'], failOn: FailOn.WARNING })).toThrow(
    'rule     hygiene/resources',
  );
  const updateStrategy = UpdateStrategy.rollingUpdate({ maxUnavailable: kplus.PercentOrAbsolute.absolute(2) });
  const maxUnavailable = (chart: Chart) => withWeb(chart, { updateStrategy });
  const dropped = { guarantees: ['network/governing-service', 'hygiene/dropped-fields'], failOn: FailOn.WARNING };
  const on = KubernetesVersion.of('1.34', { featureGates: { MaxUnavailableStatefulSet: true } });
  expect(synthesis({ ...dropped, kubernetes: KubernetesVersion.of('1.33.2') }, maxUnavailable)).toThrow(
    'Kubernetes 1.33.2 drops maxUnavailable',
  );
  expect(synthesis({ ...dropped, kubernetes: on }, maxUnavailable)).not.toThrow();
});

test('the cluster profile is taken into account', () => {
  const profile = join(mkdtempSync(join(tmpdir(), 'profile-')), 'cluster.yaml');
  const synthesis = (nodes: string) => {
    writeFileSync(profile, `nodes:\n${nodes}`);
    const chart = Testing.chart();
    withWeb(chart, { replicas: 2, antiAffinity: AntiAffinity.REQUIRED });
    Proof.inSynth(chart, { guarantees: ['placement/schedulable'], cluster: profile });
    return () => Testing.synth(chart);
  };
  expect(synthesis('- {name: a}\n')).toThrow('rule     placement/schedulable');
  expect(synthesis('- {name: a}\n- {name: b}\n')).not.toThrow();
});

test('a chart without a StatefulSet is not proved', () => {
  const chart = Testing.chart();
  new kplus.ConfigMap(chart, 'config');
  Proof.inSynth(chart, SERVICE);
  expect(() => Testing.synth(chart)).toThrow('[test] not proved');
});

test('errors of the constructs are reported as usual beside a proof', () => {
  const chart = Testing.chart();
  withWeb(chart).addClaim('logs', { storage: Size.gibibytes(1) });
  Proof.inSynth(chart, SERVICE);
  expect(() => Testing.synth(chart)).toThrow("[test/web] PVC 'logs' is mounted by no container");
});
