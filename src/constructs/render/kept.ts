/** Asks Argo CD, Flux and Helm to keep an object of the user. What the user has written for a tool stays. */
import type { ApiObject } from 'cdk8s';
import { editRendered } from './phases';
import { ARGO_OPTIONS, KEPT } from '../../manifest/keep-marks';
import { isDeclaredDisposable } from '../../manifest/metadata';

const MARKED = new WeakSet<ApiObject>();

export function keepFromPruning(object: ApiObject): void {
  if (MARKED.has(object)) return;
  MARKED.add(object);
  editRendered(object, 'complete', (json) => {
    if (isDeclaredDisposable(json)) return;
    const own = json.metadata.annotations ?? {};
    const options = String(own[ARGO_OPTIONS] ?? '')
      .split(',')
      .filter(Boolean);
    const isWritten = (option: string): boolean => options.some((each) => keyOf(each) === keyOf(option));
    const added = KEPT[ARGO_OPTIONS].split(',').filter((option) => !isWritten(option));
    json.metadata.annotations = { ...KEPT, ...own, [ARGO_OPTIONS]: [...options, ...added].join(',') };
  });
}

const keyOf = (option: string): string => option.split('=')[0].trim();
