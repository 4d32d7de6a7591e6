import { readManifests } from '../../src/manifest/read';
import { plan } from '../../src/plan';
import type { Plan, PlanOptions, SetPlan } from '../../src/plan';

/** A set of three replicas, with a claim. */
export const SET = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - name: server
          image: example.com/server:1.0
          env:
            - { name: MODE, value: fast }
          resources: { requests: { memory: 64Mi, cpu: "1" } }
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
`;

export const CLAIM = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: notes }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
`;

/** An unknown program on that claim. */
export const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata: { name: notes }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: notes } }
  template:
    metadata: { labels: { app: notes } }
    spec:
      securityContext: {}
      containers:
        - name: main
          image: example.com/notes:2.4.0
          env: []
          volumeMounts: [{ name: files, mountPath: /data }]
      volumes: [{ name: files, persistentVolumeClaim: { claimName: notes } }]
`;

/** The text with one part of it replaced, which must be there. */
export function changed(text: string, from: string, to: string): string {
  if (!text.includes(from)) throw new Error(`there is no ${from}`);
  return text.replace(from, to);
}

export const read = (text: string, path = 'db.yaml') =>
  readManifests([{ path, bytes: new TextEncoder().encode(text) }]);

export const planOf = (old: string, written: string, options: PlanOptions = {}): Plan =>
  plan(read(old, 'old.yaml'), read(written, 'new.yaml'), options);

/** The plan of the only set. */
export function setPlanOf(old: string, written: string, options: PlanOptions = {}): SetPlan {
  const { sets } = planOf(old, written, options);
  expect(sets).toHaveLength(1);
  return sets[0];
}
