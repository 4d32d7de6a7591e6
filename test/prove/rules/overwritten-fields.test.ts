import { changed, findings } from './sound';

const rule = 'hygiene/overwritten-fields';
const message = (place: string, what: string) =>
  `${rule} warning ${place} the ${what} in the pod template of StatefulSet db has no effect`;
const GRACE = '      terminationGracePeriodSeconds: 60\n';

describe(rule, () => {
  it.each(['hostname', 'subdomain'])('reports the field %s', (field) => {
    expect(findings(changed([GRACE, `${GRACE}      ${field}: me\n`]))).toEqual([message('12:7', field)]);
  });

  it('reports a label that the controller sets for each pod', () => {
    expect(
      findings(changed(['{app: db, tier: data}', '{app: db, tier: data, statefulset.kubernetes.io/pod-name: db-0}'])),
    ).toEqual([message('9:46', 'label statefulset.kubernetes.io/pod-name')]);
  });

  it('reports a volume that a claim template replaces', () => {
    expect(findings(changed(['      volumes:\n', '      volumes:\n      - {name: data, emptyDir: {}}\n']))).toEqual([
      message('27:9', 'volume data'),
    ]);
  });

  it('accepts a volume that refers to the claim template of the same name', () => {
    expect(
      findings(
        changed([
          '      volumes:\n',
          '      volumes:\n      - {name: data, persistentVolumeClaim: {claimName: data}}\n',
        ]),
      ),
    ).toEqual([]);
  });

  it('accepts an empty hostname, and labels with similar names', () => {
    expect(
      findings(
        changed(
          [GRACE, `${GRACE}      hostname: ""\n`],
          ['tier: data}', 'tier: data, apps.kubernetes.io/pod-role: x}'],
        ),
      ),
    ).toEqual([]);
  });
});
