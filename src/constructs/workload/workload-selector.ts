import * as kplus from '../kplus';

/**
 * The complete selector of a workload. The selector of cdk8s-plus is a label that depends on the place in the tree
 * (cdk8s#2238).
 */
export function selectorOf({ matchLabels, matchExpressions }: kplus.Workload): kplus.LabelSelector {
  return kplus.LabelSelector.of({ labels: matchLabels, expressions: matchExpressions.map(expressionOf) });
}

function expressionOf({ key, operator, values = [] }: kplus.LabelSelectorRequirement): kplus.LabelExpression {
  switch (operator) {
    case 'In':
      return kplus.LabelExpression.in(key, values);
    case 'NotIn':
      return kplus.LabelExpression.notIn(key, values);
    case 'Exists':
      return kplus.LabelExpression.exists(key);
    default:
      return kplus.LabelExpression.doesNotExist(key);
  }
}
