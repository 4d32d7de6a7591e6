/** Changes from one manifest to another, for the cases that state guarantees. */
import { Draft, imageOf, SELECTOR } from './draft';
import { draftOf, LEAST_READY } from './traits';
import type { Operation } from './witness';

export interface ManifestChange {
  readonly name: string;
  /** What the change amounts to. */
  readonly operations: readonly [Operation, Operation?];
  readonly edit: (draft: Draft) => unknown;
}

function relabel({ set, others }: Draft): void {
  const labels = { ...SELECTOR.matchLabels, version: '2' };
  set.spec.template.metadata.labels = labels;
  for (const { kind, spec } of others) if (kind === 'PodDisruptionBudget') spec.selector = { matchLabels: labels };
}

const CHANGES: readonly ManifestChange[] = [
  { name: 'a new image', operations: ['update'], edit: ({ container }) => (container.image = imageOf('2')) },
  { name: 'the fewest pods', operations: ['scale-down'], edit: ({ set }) => (set.spec.replicas = LEAST_READY) },
  {
    name: 'a new image and one pod less',
    operations: ['update', 'scale-down'],
    edit({ set, container }) {
      container.image = imageOf('2');
      set.spec.replicas = Math.max(LEAST_READY, set.spec.replicas - 1);
    },
  },
  {
    name: 'higher ordinals',
    operations: ['scale-down', 'update'],
    edit: ({ set: { spec } }) => (spec.ordinals = { start: (spec.ordinals?.start ?? 0) + 1 }),
  },
  { name: 'a budget for a new label', operations: ['update', 'drain'], edit: relabel },
];

/** An autoscaler would own the replicas. */
export function changesOf(draft: Draft): readonly ManifestChange[] {
  if (draft.autoscales) return [];
  if (draft.states) return CHANGES;
  return draft.statesOutages ? CHANGES.filter(({ operations }) => operations.includes('scale-down')) : [];
}

export function changedDraft(name: string, traits: readonly string[], { edit }: ManifestChange): Draft {
  const draft = draftOf(name, traits);
  edit(draft);
  return draft;
}
