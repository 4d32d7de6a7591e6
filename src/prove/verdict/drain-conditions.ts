/** A counterexample of a drain fails no run if it depends on something that the model leaves out. */
import { judgedCell } from './accept';
import { failsOn } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import type { Cell, Counterexample } from '../report';
import { singlePodBudgets } from '../summary/conditions/evictions';
import { cordon } from '../summary/conditions/pods';

const waitsForNode = ({ stuck, timeline }: Counterexample): boolean =>
  stuck && timeline.steps.at(-1)?.after.pods.some(({ status }) => status === 'Pending') === true;

export function withDrainConditions(cell: Cell, subject: Subject, manifests: Manifests): Cell {
  if (cell.scenario !== 'drain-each-node' || cell.verdict !== 'REFUTED' || cell.counterexample === undefined)
    return cell;
  const tolerated = cordon.find(subject, manifests);
  const condition =
    singlePodBudgets.find(subject, manifests) ??
    (tolerated !== undefined && waitsForNode(cell.counterexample) ? tolerated : undefined);
  if (condition === undefined) return cell;
  const reason = `${cell.diagnostic.reason}. That run is possible only if ${condition}`;
  const conditional: Cell = { ...cell, diagnostic: { ...cell.diagnostic, reason } };
  return failsOn('avoidable', cell.diagnostic) ? judgedCell(conditional, { [cell.guarantee]: 'warning' }) : conditional;
}
