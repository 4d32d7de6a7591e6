import { SOUND, changed, findings, findingsOf } from './sound';

const REQUESTS = 'resources: {requests: {cpu: 500m, memory: 1Gi}}';
const message = 'hygiene/resources warning 17:9 no container of StatefulSet db requests cpu or memory';

describe('hygiene/resources', () => {
  it('reports containers that request neither cpu nor memory', () => {
    expect(findings(changed([REQUESTS, 'resources: {}']))).toEqual([message]);
    expect(findings(changed([REQUESTS, 'resources: {requests: {ephemeral-storage: 1Gi}}']))).toEqual([message]);
    expect(
      findings(
        changed(
          [REQUESTS, 'resources: {}'],
          ['      volumes:\n', '      - {name: agent, image: "agent:1.2.3"}\n      volumes:\n'],
        ),
      ),
    ).toEqual([message.replace('17:9', '16:7')]);
  });

  it('accepts one of the two, a limit, which is also a request, a LimitRange, and requests of the pod', () => {
    expect(findings(changed([REQUESTS, 'resources: {requests: {memory: 1Gi}}']))).toEqual([]);
    expect(findings(changed([REQUESTS, 'resources: {limits: {memory: 1Gi}}']))).toEqual([]);
    expect(
      findings(
        changed(
          [REQUESTS, 'resources: {}'],
          ['      volumes:\n', '      resources: {requests: {cpu: 1}}\n      volumes:\n'],
        ),
      ),
    ).toEqual([]);
    expect(
      findings(
        `${changed([REQUESTS, 'resources: {}'])}---\napiVersion: v1\nkind: LimitRange\nmetadata: {name: defaults, namespace: shop}\n`,
      ),
    ).toEqual([]);
  });

  it('reports a known server without requests beside an exporter that has some, and not the other way round', () => {
    const server: [string, string] = ['registry.example:5000/db:17.2', 'valkey/valkey:9.1'];
    const exporter = (resources: string): [string, string] => [
      '      volumes:\n',
      `      - {name: exporter, image: "exporter:1.2.3", ${resources}}\n      volumes:\n`,
    ];
    expect(findingsOf('hygiene/resources', changed(server, [REQUESTS, 'resources: {}'], exporter(REQUESTS)))).toEqual([
      'warning the server of StatefulSet db, container db, requests no cpu or memory',
    ]);
    expect(findingsOf('hygiene/resources', changed(server, exporter('resources: {}')))).toEqual([]);
  });

  it('ignores a LimitRange of another namespace', () => {
    expect(
      findings(
        `${SOUND.replace(REQUESTS, 'resources: {}')}---\napiVersion: v1\nkind: LimitRange\nmetadata: {name: defaults}\n`,
      ),
    ).toEqual([message]);
  });
});
