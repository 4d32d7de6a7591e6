import { SOUND, autoscaler, changed, findings } from './sound';

/** The findings of this rule. The images of these tests break other rules too. */
const own = (text: string) =>
  findings(text).filter((finding) => finding.startsWith('hygiene/replicas-under-autoscaler'));

const rule = 'hygiene/replicas-under-autoscaler';
const UNSIZED: [string, string] = ['  replicas: 3\n', ''];

describe(rule, () => {
  it('reports replicas that the autoscaler also sets', () => {
    expect(own(SOUND + autoscaler())).toEqual([
      `${rule} warning 5:3 StatefulSet db has replicas: 3, and HorizontalPodAutoscaler db sets them too`,
    ]);
  });

  it('reports an autoscaler that removes members of a cluster, unless a preStop hook can take them out first', () => {
    const etcd = changed(UNSIZED, ['registry.example:5000/db:17.2', 'registry.k8s.io/etcd:3.6.4-0']) + autoscaler();
    expect(own(etcd)).toEqual([
      `${rule} warning 49:92 HorizontalPodAutoscaler db takes members of etcd away from StatefulSet db, and nothing takes them out of the cluster first`,
    ]);
    expect(
      own(
        etcd.replace('        env:\n', '        lifecycle: {preStop: {exec: {command: [leave.sh]}}}\n        env:\n'),
      ),
    ).toEqual([]);
    expect(own(changed(UNSIZED, ['registry.example:5000/db:17.2', 'postgres:17']) + autoscaler())).toEqual([]);
  });

  it('accepts a set without replicas, and an autoscaler of another object', () => {
    expect(own(changed(UNSIZED) + autoscaler())).toEqual([]);
    expect(own(changed(['replicas: 3', 'replicas: null']) + autoscaler())).toEqual([]);
    expect(own(SOUND + autoscaler('example.com/v1'))).toEqual([]);
    expect(own(SOUND + autoscaler().replace('namespace: shop', 'namespace: other'))).toEqual([]);
  });
});
