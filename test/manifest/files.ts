import { admitted } from '../../src/admission/admitted';
import type { Gates } from '../../src/kubernetes/gates';
import type { Diagnostic } from '../../src/manifest/diagnostic';
import type { Manifests } from '../../src/manifest/objects';
import { readManifests } from '../../src/manifest/read';
import type { ReadResult } from '../../src/manifest/read';

/** A file with this text. */
export function file(path: string, text: string): { path: string; bytes: Uint8Array } {
  return { path, bytes: new TextEncoder().encode(text) };
}

export function read(text: string): ReadResult {
  return readManifests([file('app.yaml', text)]);
}

/** The objects as an API server of the version keeps them, with its refusals and warnings. */
export function admit(
  text: string,
  version = '1.35.4',
  gates: Gates = {},
): { manifests: Manifests; diagnostics: Diagnostic[] } {
  const { manifests, refusals } = admitted(read(text).manifests, { version, gates });
  const warnings = manifests.statefulSets.flatMap((set) => set.warnings);
  return { manifests, diagnostics: [...refusals.flatMap(({ diagnostics }) => diagnostics), ...warnings] };
}

/** Each finding has a reason and advice, without a full stop. Refusals of the API server have only advice, warnings only a reason. */
function expectForm({ rule, severity, reason, advice }: Diagnostic): void {
  const isServers = rule === 'rollout/admitted';
  expect(isServers ? ['error', 'question', 'warning'] : ['error']).toContain(severity);
  const ours = isServers ? [severity === 'warning' ? reason : advice] : [reason, advice];
  for (const sentence of ours) expect(sentence).toMatch(/[^.]$/);
}

/** Each diagnostic as `rule line:column message`. */
export function told({ diagnostics }: { readonly diagnostics: readonly Diagnostic[] }): string[] {
  diagnostics.forEach(expectForm);
  return diagnostics.map(({ rule, where, message }) => `${rule} ${where?.line}:${where?.column} ${message}`);
}

export const STATEFUL_SET = `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: web
spec:
  serviceName: web
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx
`;
