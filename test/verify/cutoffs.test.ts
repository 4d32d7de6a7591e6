/** Goal: the checker accepts a small problem for a large set only under the conditions of its cut-off. */
import { certify, sha256, written } from './certify';
import { READY_PREDECESSOR } from '../../src/cluster/problem';
import { verify } from '../../src/verify';
import { type Certificate, readCertificate } from '../../src/verify/certificate';
import { APART, budgetOf, nodesOf, read, spreadBy, web } from '../prove/manifests';

const certified = (text: string, scenarios: string[], guarantees: string[]): Certificate =>
  readCertificate(certify(read(text), { scenarios, guarantees, kubernetes: '1.38' }));
const findings = (certificate: Certificate): string[] => [
  ...new Set(verify(written(certificate), sha256).claims.map(({ found, why }) => why ?? found)),
];

describe('counted nodes', () => {
  const genuine = certified(
    web('', { replicas: 100, pod: spreadBy() }) + budgetOf(),
    ['drain-each-node'],
    ['availability/drainable'],
  );

  test.each([
    [[44, 44, 44], 1, 'verified'],
    [[44, 44, 43], 1, 'a zone has no room for the pods of a drained node'],
    [[99, 99, 32], 1, 'its nodes have no room for 100 pods'],
    [[99, 99, 99], 4, 'its nodes have no room for 100 pods'],
  ])('with room for %j, ten on a node, and minDomains %i: %s', (rooms, minDomains, expected) => {
    const capacity = { zones: rooms.map((room) => ({ room, largest: 10 })), spread: { maxSkew: 1, minDomains } };
    expect(findings({ ...genuine, claims: genuine.claims.map((claim) => ({ ...claim, capacity })) })).toEqual([
      expected,
    ]);
  });

  test.each([68, 70, 71])('are verified for %i pods on 70 nodes, where they fit and where not', (replicas) => {
    const text =
      web('updateStrategy: {rollingUpdate: {partition: 6}}', { replicas, pod: APART }) +
      nodesOf([Array<number>(70).fill(9)]);
    const certificate = certified(
      text,
      ['placement', 'scale-up', 'node-lost'],
      ['placement/schedulable', 'rollout/converges'],
    );
    expect(findings(certificate)).toEqual(['verified']);
    expect(certificate.claims.some(({ capacity }) => capacity !== undefined)).toBe(replicas <= 70);
  });
});

describe('fewer replicas', () => {
  test.each([0, 50, 99])('are verified with the partition %i', (partition) => {
    const text = web(`updateStrategy: {rollingUpdate: {partition: ${partition}}}`, { replicas: 100 });
    const certificate = certified(text, ['on-delete', 'bad-roll-then-fix'], ['rollout/converges', 'rollout/recovers']);
    expect(findings(certificate)).toEqual(['verified']);
  });

  test('are refused if pods wait for their neighbours, or are too few for a majority', () => {
    const genuine = certified(web('', { replicas: 100 }), ['on-delete'], ['rollout/converges']);
    const problems = genuine.problems.map((problem) => ({ ...problem, readiness: READY_PREDECESSOR }) as const);
    const claims = genuine.claims.map((claim) => ({ ...claim, guarantee: 'availability/quorum' }));
    for (const forged of [{ problems }, { claims }]) {
      expect(findings({ ...genuine, ...forged })).toEqual([
        expect.stringContaining('is not the problem of the manifest'),
      ]);
    }
  });
});
