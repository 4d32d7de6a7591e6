import { defineSearch } from './define-search';
import { PATRONI } from './forms/patroni';

defineSearch(PATRONI, 'without marker');
