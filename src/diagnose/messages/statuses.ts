/** The errors that Argo CD and Flux keep in the status of their objects, as if they had been pasted. */
import { isKnownMessage } from '.';
import { type Json, objectOrEmpty } from '../../manifest/json';
import type { LiveObjects } from '../live/objects';
import type { PastedLine } from '../live/pasted-line';
import { commonStatus } from '../live/status';

const textsIn = (...values: readonly (Json | undefined)[]): string[] =>
  values.filter((value) => typeof value === 'string');

/** An Application keeps its last operation, also when the manifests have long been in sync again. */
function failedSync(status: Json | undefined): string[] {
  const { operationState, sync } = objectOrEmpty(status);
  const { phase, message, syncResult } = objectOrEmpty(operationState);
  if (phase === 'Succeeded' || objectOrEmpty(sync).status === 'Synced') return [];
  const { resources } = objectOrEmpty(syncResult);
  return textsIn(message, ...(Array.isArray(resources) ? resources : []).map((each) => objectOrEmpty(each).message));
}

export const messagesInStatuses = (live: LiveObjects): PastedLine[] =>
  live.custom.flatMap((source) => {
    const { kind, name, namespace, raw } = source;
    const failing = (commonStatus(raw).conditions ?? []).filter(({ type, status }) =>
      type === 'Ready' ? status === 'False' : !status,
    );
    return [...textsIn(...failing.map(({ message }) => message)), ...failedSync(raw.status)]
      .filter(isKnownMessage)
      .map((text) => ({ text, where: source.at('status'), namespace, statusOf: `${kind} ${name}` }));
  });
