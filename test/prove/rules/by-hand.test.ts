import { changed, findings, manifestsIn } from './sound';
import { kubernetesOf } from '../../../src/environment/kubernetes';
import { byHand } from '../../../src/prove/rules/by-hand';
import { subjectOf } from '../../../src/subject';

const rule = 'hygiene/by-hand';
const ENV = '        env:\n';
const using = (image: string, field = '') => changed(['registry.example:5000/db:17.2', image], [ENV, `${field}${ENV}`]);
const ownFindings = (text: string): string[] => findings(text).filter((finding) => finding.startsWith(rule));

describe(rule, () => {
  it('reports Vault and Galera, with the manual steps', () => {
    const vault = using('hashicorp/vault:1.18').replace(
      '      containers:\n',
      '      containers:\n      - {name: agent, image: "agent:1.2.3"}\n',
    );
    expect(ownFindings(vault)).toEqual([
      `${rule} limit 10:5 vault in StatefulSet db needs help if a Vault server restarts`,
    ]);
    const manifests = manifestsIn(using('bitnami/mariadb-galera:11.4'));
    const [finding] = byHand.check(subjectOf(manifests.statefulSets[0], kubernetesOf({}), manifests), manifests);
    expect(finding.runbook).toEqual({
      event: 'all members of a Galera cluster crash',
      effect: 'none of them starts',
      action: 'set safe_to_bootstrap: 1 in grastate.dat of the one with the highest seqno',
    });
  });

  it('accepts a Vault that unseals itself, and a development server', () => {
    expect(ownFindings(using('hashicorp/vault:1.18', '        args: [server, -dev]\n'))).toEqual([]);
    const config =
      '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: db, namespace: shop}\ndata: {vault.hcl: \'seal "awskms" {}\'}\n';
    expect(ownFindings(using('hashicorp/vault:1.18') + config)).toEqual([]);
  });
});
