/** KServe. Sources are files of github.com/kserve/kserve at aaac4e294. */
import { below } from '../fields';
import type { Resource } from '../resource';

const RECONCILERS = 'pkg/controller/v1beta1/inferenceservice/reconcilers';

const ofComponents = (fields: string): string[] =>
  below('spec', 'predictor transformer explainer').flatMap((component) => below(component, fields));

export const KSERVE: readonly Resource[] = [
  {
    operator: 'KServe',
    group: 'serving.kserve.io',
    kind: 'InferenceService',
    fields: [
      {
        paths: ofComponents(`containers.*.image containers.*.* model.* sklearn xgboost tensorflow pytorch triton onnx
        huggingface pmml lightgbm paddle storageUris initContainers volumes nodeSelector affinity tolerations
        securityContext serviceAccountName imagePullSecrets`),
        effect: 'restarts',
        says: 'the pods of that component, by a rollout of its Deployment or a new revision of Knative',
        source: `${RECONCILERS}/deployment/deployment_reconciler.go and knative/ksvc_reconciler.go`,
      },
      {
        paths: ofComponents('minReplicas maxReplicas scaleTarget scaleMetric'),
        effect: 'scales',
        says: 'its autoscaler gets the new settings; under Knative, they make a new revision with new pods',
        source: `${RECONCILERS}/knative/ksvc_reconciler.go:createKnativeService`,
      },
    ],
  },
];
