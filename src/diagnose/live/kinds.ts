/** Kubernetes has these from 1.30 on. Before that, kubectl prints nothing if it is asked for them. */
export const POLICY_KINDS = ['validatingadmissionpolicies', 'validatingadmissionpolicybindings'];

/**
 * The kinds that the causes and the promises need, as kubectl calls them. Not the category `all`: Flux and others put
 * their kinds into it, which the user may not be allowed to list.
 */
export const LIVE_KINDS = [
  ...['po', 'svc', 'sts', 'deploy', 'rs', 'ds', 'jobs', 'cj', 'hpa'],
  ...['pvc', 'pv', 'sc', 'volumeattachments', 'controllerrevisions', 'nodes', 'pdb', 'quota'],
  ...['sa', 'roles', 'rolebindings', 'events', 'cm'],
  ...POLICY_KINDS,
];

/** The errors of kubectl are part of the input: they tell a kind that the user may not list from a kind without objects. */
export const diagnosePipe = (options = ''): string =>
  `kubectl get ${LIVE_KINDS.join(',')} -o yaml${options} 2>&1 | npx --no cdk8s-stateful diagnose`;
