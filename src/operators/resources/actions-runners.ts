/** Runners of GitHub Actions. Sources are files of github.com/actions/actions-runner-controller at 2ee6b3b8. */
import { below } from '../fields';
import type { Resource } from '../resource';

const source = 'controllers/actions.github.com/autoscalingrunnerset_controller.go:Reconcile';

export const ACTIONS_RUNNERS: readonly Resource[] = [
  {
    operator: 'Actions Runner Controller',
    group: 'actions.github.com',
    kind: 'AutoscalingRunnerSet',
    fields: [
      {
        paths: ['metadata.annotations.actions.github.com/values-hash'],
        effect: 'none',
        says: '',
        source: 'charts/gha-runner-scale-set/templates/autoscalingrunnerset.yaml: a hash of the values of the chart',
      },
      {
        paths: ['spec.template'],
        effect: 'restarts',
        says: 'its listener; running jobs end on the old runners, and new jobs get new ones',
        source,
      },
      {
        paths: below('spec', 'minRunners maxRunners'),
        effect: 'scales',
        says: 'its listener restarts with the new limits',
        source,
      },
    ],
  },
];
