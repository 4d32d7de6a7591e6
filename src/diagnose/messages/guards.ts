/** Answers to the errors with which the guards refuse a request of kubectl or of a GitOps tool. */
import { CLUSTER, kubectl } from '../../advice/kubectl';
import type { Findings } from '../report';

export const protectedObject = (name: string, release: string): Findings & { readonly name: string } => ({
  name,
  state: 'STUCK',
  what: 'is not deleted, because it has deletion protection',
  why: [
    'the data are untouched. If the deletion is a mistake, take back the change that asks for it',
    'kubectl delete -f and replace --force have deleted the other objects all the same. To keep the database, run kubectl apply with the same files',
  ],
  steps: [
    { first: 'make sure that nobody needs the data', commands: [release], cost: 'the next attempt deletes the data' },
    { words: 'repeat the deletion, or let your tool retry it' },
  ],
});

/** @param project absent if Argo CD manages only some namespaces of the cluster */
export const policiesNotPermitted = (project?: string): Findings => ({
  state: 'STUCK',
  what: `is not synced, because ${project === undefined ? 'Argo CD' : `the Argo CD project ${project}`} may not create admission policies`,
  why: [
    'the policies of the guards belong to the whole cluster, and one object that is not permitted stops the whole sync',
  ],
  steps: [
    {
      words:
        'let the platform install them once, with the construct GuardPolicies or the output of cdk8s-stateful explain guards',
    },
    { words: 'write installedPolicies: true in guards, or remove the policies from the manifests of the application' },
  ],
});

export const unwatchedSet = (binding: string): Findings => ({
  state: 'STUCK',
  what: 'is refused, because the order guard cannot see this StatefulSet',
  why: [
    'the API server stops watching StatefulSets when the last binding for them is deleted (kubernetes#130887).' +
      ' A restart of the API server repairs that',
  ],
  steps: [
    {
      first: 'if the API server cannot be restarted, remove the order guard from the manifests',
      commands: [
        kubectl(CLUSTER, ['delete', 'validatingadmissionpolicybinding', binding, binding.replace(/-watch$/, '')]),
      ],
      cost: 'updates no longer wait for pods that are down',
    },
    { words: 'apply the change again' },
  ],
});
