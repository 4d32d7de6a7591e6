import { postgresql } from './postgresql';
import type { Adopter } from '../takeover';

export const ADOPTERS: readonly Adopter[] = [
  postgresql,
];
