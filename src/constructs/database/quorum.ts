import { Construct } from 'constructs';
import { refuse } from '../validation/refuse';
import { DisruptionBudget } from '../workload/options/disruption-budget';

/** The properties of a database on which its majority depends. */
interface Members {
  readonly replicas: number;
  readonly disruptionBudget?: DisruptionBudget;
}

/** @throws if the last server adds no safety, or if a drain may take away the majority */
export function requireQuorum(where: Construct, engine: string, { replicas, disruptionBudget }: Members): void {
  const majority = Math.floor(replicas / 2) + 1;
  if (replicas > 0 && replicas % 2 === 0) {
    refuse(
      where,
      `${replicas} ${engine} servers are no safer than ${replicas - 1}`,
      `a majority is ${majority} of ${replicas}, so the loss of ${replicas - majority + 1} stops the database in either case`,
      `Write ${replicas - 1} or ${replicas + 1} replicas`,
    );
  }
  if (replicas < 3) return;
  const staying = leastAvailable(disruptionBudget, replicas);
  if (staying < majority) {
    refuse(
      where,
      `the PodDisruptionBudget leaves ${staying} of ${replicas} ${engine} servers`,
      `a majority is ${majority}, so a drain may stop the database`,
      `Leave disruptionBudget out for one at a time, or let at most ${replicas - majority} be unavailable`,
    );
  }
}

/**
 * The fewest servers that drains leave. Percentages are rounded up: disruption/disruption.go:getExpectedPodCount.
 * Without a budget, return all replicas: the user chose `DisruptionBudget.none()`.
 */
function leastAvailable(budget: DisruptionBudget | undefined, replicas: number): number {
  if (budget?.value === undefined) return replicas;
  const { value } = budget.value;
  const count = typeof value === 'number' ? value : Math.ceil((Number.parseInt(value, 10) * replicas) / 100);
  return budget.limit === 'maxUnavailable' ? replicas - count : count;
}
