import { kubectl } from '../../../advice/kubectl';
import { RELEASE } from '../../../manifest/guards/names';
import { command, recipe } from '../../recipes/steps';
import type { Detail } from '../../report';

export const toRelease = (namespace: string, kind: string, name: string, purpose: string): Detail =>
  recipe('release', [{ words: purpose }, command(kubectl({ namespace }, ['annotate', kind, name, RELEASE]))]);
