/** The pods that the NetworkPolicies of this library admit to a workload, although `clients` does not list them. */
import { ApiObject } from 'cdk8s';
import { editRendered } from '../render/phases';

const RULES = new WeakMap<ApiObject, (() => object)[]>();

/** @param rule gives a rule of ingress at synthesis */
export function admitTo(workload: ApiObject, rule: () => object): void {
  RULES.set(workload, [...(RULES.get(workload) ?? []), rule]);
}

/** Gives a policy that closes the workload the rules of `admitTo`, also the rules of later calls. */
export function openForAdmitted(policy: ApiObject, workload: ApiObject): void {
  editRendered(policy, 'finish', ({ spec }) => {
    const rules = (RULES.get(workload) ?? []).map((rule) => rule());
    if (rules.length === 0) return;
    spec.ingress = [...(spec.ingress ?? []), ...new Map(rules.map((rule) => [JSON.stringify(rule), rule])).values()];
  });
}
