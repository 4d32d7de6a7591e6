import { changed, findings } from './sound';

const rule = 'hygiene/claim-names';
const CLAIM =
  '  - metadata: {name: data}\n    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n';

describe(rule, () => {
  it('reports two claim templates with the same name', () => {
    expect(findings(changed([CLAIM, CLAIM + CLAIM]))).toEqual([
      `${rule} error 31:16 StatefulSet db has two volumeClaimTemplates named data`,
    ]);
  });

  it('accepts two claim templates with different names', () => {
    expect(
      findings(
        changed(
          [CLAIM, CLAIM + CLAIM.replace('name: data', 'name: log')],
          ['{name: data, mountPath: /data}', '{name: data, mountPath: /data}\n        - {name: log, mountPath: /log}'],
        ),
      ),
    ).toEqual([]);
  });
});
