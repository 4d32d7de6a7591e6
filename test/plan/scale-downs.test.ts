/** Goal: a scale-down or a higher partition does not look safer than it is known to be. */
import { changed, planOf, SET } from './manifests';
import { planText } from '../../src/report/plan/text';
import { shop } from '../prove/rules/database';
import { type Parts, server, withFile } from '../prove/rules/server';

const answer = (before: string, after: string): string => planText(planOf(before, after)).replace(/\s+/g, ' ');
const scaled = (image: string, from: number, to: number, parts: Parts = {}, edit = (text: string) => text): string =>
  answer(edit(server(image, { ...parts, replicas: from })), edit(server(image, { ...parts, replicas: to })));

const UNKNOWN = 'example.com/store:1';
const JOINS = { container: 'args: ["--join=db-0.db:7000"]' };
const SILENT = /^(?!.*(?:members|WARNING|changed: replicas)).*Exit 0/;

describe('members', () => {
  test('of an unknown program with PVCs are not known', () =>
    expect(scaled(UNKNOWN, 3, 1)).toMatch(/^SCALES.*not known whether .* as members.*changed: replicas.*Exit 0/));

  test('are likely if the pods name each other', () =>
    expect(scaled(UNKNOWN, 3, 1, JOINS)).toMatch(/^WARNING.*name each other.*Exit 0/));

  test.each(['hashicorp/vault:1.20', 'openbao/openbao:2.4.1'])('of %s vote only with Raft', (image) => {
    const stored = (backend: string) =>
      withFile('/config', 'server.hcl', `# storage "raft"\nstorage "${backend}" {\n}\n`);
    expect(scaled(image, 5, 3, stored('raft'))).toMatch(/^QUORUM.*still 5 members, majority 3, running 3.*Exit 1/);
    expect(scaled(image, 5, 3, stored('consul'))).toMatch(/^SCALES.*Exit 0/);
  });

  test('are not likely for standbys that name their primary', () =>
    expect(scaled('redis:7.4', 3, 2, { container: 'args: [--replicaof, db-0.db, "6379"]' })).toMatch(/^SCALES/));

  test.each<[string, () => string]>([
    ['a scale-up', () => scaled(UNKNOWN, 1, 3, JOINS)],
    ['a full stop', () => scaled(UNKNOWN, 3, 0, JOINS)],
    ['pods without PVCs', () => scaled(UNKNOWN, 3, 1, { mounts: '' }, (text) => text.replace(/.*volumeClaimT.*/, ''))],
    ['separate servers', () => scaled('postgres:17.6', 3, 1)],
    ['a program that forgets its peers', () => scaled('prom/alertmanager:v0.28.0', 3, 2, JOINS)],
  ])('are no topic for %s', (_, plan) => expect(plan()).toMatch(SILENT));

  test('of a StatefulDatabase are known', () =>
    expect(answer(shop(), shop({ props: { replicas: 2 } }))).toMatch(
      /^(?!.*not known).*loses 1 standby.*leave by themselves.*--accept db\/protection=/i,
    ));
});

describe('a spread over three zones', () => {
  test.each([
    // 3, 3, 3 can become 3, 3, 0 or 3, 3, 1; and 2, 1, 1 can become 2, 1, 0.
    [9, 6, 1, 'DoNotSchedule', 'Parallel', true],
    [9, 7, 1, 'DoNotSchedule', 'Parallel', true],
    [4, 3, 1, 'DoNotSchedule', 'Parallel', true],
    [9, 8, 1, 'DoNotSchedule', 'Parallel', false],
    [3, 2, 1, 'DoNotSchedule', 'Parallel', false],
    [6, 2, 2, 'DoNotSchedule', 'Parallel', false],
    [4, 3, 1, 'ScheduleAnyway', 'Parallel', false],
    [4, 3, 1, 'DoNotSchedule', 'OrderedReady', false],
  ])('%i to %i with maxSkew %i, %s and %s can leave a pod Pending: %s', (from, to, skew, when, policy, warns) => {
    const pod = `topologySpreadConstraints: [{maxSkew: ${skew}, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ${when}, labelSelector: {matchLabels: {app: db}}}]`;
    const withPolicy = (text: string) =>
      changed(text, '  serviceName', `  podManagementPolicy: ${policy}\n  serviceName`);
    expect(/WARNING.*Pending.*Exit 0/.test(scaled(UNKNOWN, from, to, { pod }, withPolicy))).toBe(warns);
  });
});

describe('a higher partition', () => {
  const at = (partition: number, version = '1.0'): string =>
    changed(
      changed(SET, ':1.0', `:${version}`),
      '  replicas',
      `  updateStrategy: {rollingUpdate: {partition: ${partition}}}\n  replicas`,
    );

  test.each([
    [at(1), at(3), /^WARNING.*rolls nothing back: db-1, db-2 keep/],
    [at(1), at(2), /^WARNING.*rolls nothing back: db-1 keeps/],
    [at(2), at(3, '1.0.1'), /rolls nothing back: db-2 keeps/],
    [at(0), at(3), /^WAITS.*rolls nothing back/],
  ])('takes no canary back: %#', (before, after, expected) => {
    expect(answer(before, after)).toMatch(expected);
    expect(answer(before, after)).not.toContain('all 3 pods at the old revision');
  });

  test('the advised revert does', () => expect(answer(at(1), at(1, '1.0.1'))).toMatch(/^ROLLS.*restarts db-2, db-1,/));

  test('may prepare a canary', () => expect(answer(at(0), at(3, '1.1'))).not.toContain('nothing back'));
});
