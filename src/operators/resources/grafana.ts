/** Grafana Operator. Sources are files of github.com/grafana/grafana-operator at 60d3ebd2. */
import type { JsonObject } from '../../manifest/json';
import { below, grows, isRemoved, isSameSize, nameOf, shrinks, textAt, valueAt } from '../fields';
import type { ClaimGroup, FieldChange, Resource } from '../resource';

const CLAIM = 'spec.persistentVolumeClaim';
const SIZE = `${CLAIM}.spec.resources.requests.storage`;
const POD = 'spec.deployment.spec.template';
/** An emptyDir, unless the object overrides it. */
const DATA = `${POD}.spec.volumes.grafana-data`;

const CLAIMS = 'controllers/reconcilers/grafana/pvc_reconciler.go';
const DEPLOYMENT = 'controllers/reconcilers/grafana/deployment_reconciler.go';

const claimsOf = (grafana: JsonObject): ClaimGroup[] =>
  valueAt(grafana, CLAIM) === undefined
    ? []
    : [
        {
          names: [`${nameOf(grafana)}-pvc`],
          storageClass: textAt(grafana, `${CLAIM}.spec.storageClassName`),
          isDeletedWithObject: true,
          isDeletedWhenUnused: false,
        },
      ];

const mountedClaimOf = (grafana: JsonObject): string => textAt(grafana, `${DATA}.persistentVolumeClaim.claimName`);

const hasClaim = ({ old, new: now }: FieldChange): boolean => [old, now].every((each) => claimsOf(each).length > 0);

export const GRAFANA: readonly Resource[] = [
  {
    operator: 'Grafana Operator',
    group: 'grafana.integreatly.org',
    kind: 'Grafana',
    claims: { of: claimsOf, source: CLAIMS },
    fields: [
      {
        paths: ['spec'],
        when: ({ new: now }) => valueAt(now, 'spec.suspend') === true,
        effect: 'ignored',
        says: 'the operator applies nothing while suspend is true',
        source: 'controllers/grafana_controller.go:Reconcile',
      },
      { paths: [SIZE], when: isSameSize, effect: 'none', says: '', source: CLAIMS },
      {
        paths: [SIZE],
        when: grows,
        effect: 'online',
        says: 'the PVC grows, if its class allows that',
        source: CLAIMS,
      },
      {
        paths: [SIZE, ...below(`${CLAIM}.spec`, 'storageClassName accessModes')],
        when: (change) =>
          hasClaim(change) &&
          (change.path.at(-1) === 'storage' ? shrinks(change) : change.from !== undefined && !isRemoved(change)),
        effect: 'blocked',
        says: 'the API server rejects the update of the PVC, and the operator applies no other change either',
        instead: 'keep the old value',
        source: CLAIMS,
      },
      {
        paths: [DATA],
        when: ({ old, new: now }) => mountedClaimOf(old) !== '' && mountedClaimOf(old) !== mountedClaimOf(now),
        effect: 'detaches',
        says: ({ old }) =>
          `Grafana no longer mounts ${mountedClaimOf(old)}, which has its own database and its plugins`,
        instead: 'keep the PVC of the volume grafana-data, or copy the data',
        source: `${DEPLOYMENT}:getVolumes`,
      },
      {
        paths: ['spec.version', 'spec.config.*', POD],
        // The operator runs no pod for a Grafana elsewhere, and another database has other data.
        when: ({ path, new: now }) => valueAt(now, 'spec.external') === undefined && path[2] !== 'database',
        effect: 'restarts',
        says: ({ old }) =>
          valueAt(old, DATA) === undefined
            ? 'its pods; their directory for data is an emptyDir, so only data in another database stay'
            : 'its pods',
        source: `${DEPLOYMENT}:getContainers`,
      },
    ],
  },
];
