/** A database whose metrics nobody can read any more. */
import { ruleFor } from '../rule';
import { typed } from '../../../manifest/api/typed';
import { serviceSpec } from '../../../prove/rules/routes';
import { ownEngineOf } from '../../../subject/database';
import type { Edit } from '../../changes/own-database';
import { detail } from '../details';

/** Undefined if the database has no metrics, or no NetworkPolicy of its own. */
function hasReaders({ name, namespace, surroundings }: Edit, version: 'before' | 'after'): boolean | undefined {
  const { services, others } = surroundings[version];
  const service = services.find((each) => each.namespace === namespace && each.name === `${name}-metrics`);
  const policy = others.find(
    (each) => each.kind === 'NetworkPolicy' && each.namespace === namespace && each.name === name,
  );
  if (service === undefined || policy === undefined) return undefined;
  const [{ port } = {}] = serviceSpec(service).ports ?? [];
  const rules = typed(policy.raw, 'NetworkPolicy').spec?.ingress ?? [];
  return rules.some(({ ports = [] }) => ports.some((each) => each.port === port));
}

export const metrics = ruleFor(['updated', 'unchanged'], (change) => {
  if (ownEngineOf(change.after) === undefined) return undefined;
  if (hasReaders(change, 'before') !== true || hasReaders(change, 'after') !== false) return undefined;
  const readers = "metricsClients: [Namespaces.select(chart, 'prometheus', { names: ['monitoring'] })]";
  return {
    rule: 'metrics',
    headline: 'WARNING',
    fails: false,
    details: [
      detail('shuts out', `every reader of the metrics of ${change.name}, so their alerts stop`),
      detail('keep', `name the namespace of Prometheus: ${readers}`),
    ],
  };
});
