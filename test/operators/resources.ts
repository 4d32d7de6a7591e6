import { planText } from '../../src/report/plan/text';
import { planOf } from '../plan/manifests';

/** A custom resource as a YAML document. */
export const resource = (apiVersion: string, kind: string, metadata: object, spec: object): string =>
  `---\n${JSON.stringify({ apiVersion, kind, metadata, spec })}\n`;

export const IMAGE = 'ghcr.io/cloudnative-pg/postgresql';

export const cluster = (spec: object = {}, metadata: object = {}): string =>
  resource(
    'postgresql.cnpg.io/v1',
    'Cluster',
    { name: 'db', ...metadata },
    {
      instances: 3,
      imageName: `${IMAGE}:17.6-standard-bookworm`,
      storage: { size: '20Gi' },
      ...spec,
    },
  );

/** The headlines of a plan, its exit code, its text in one line, and the objects that are not checked. */
export function answerOf(old: string, written: string) {
  const plan = planOf(old, written);
  return {
    headlines: plan.objects.flatMap(({ consequences = [] }) => consequences.map(({ headline }) => headline)),
    exitCode: plan.exitCode,
    text: planText(plan).replace(/\s+/g, ' '),
    unchecked: plan.objects.filter(({ unchecked }) => unchecked).map(({ name }) => name),
  };
}
