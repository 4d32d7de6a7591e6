import { mongodb } from './mongodb';
import { mariadb, mysql } from './mysql';
import { postgresql } from './postgresql';
import type { Adopter } from '../takeover';

export const ADOPTERS: readonly Adopter[] = [
  mariadb,
  mongodb,
  mysql,
  postgresql,
];
