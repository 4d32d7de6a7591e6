import { defineSearch } from './define-search';
import { PATRONI } from './forms/patroni';
import { POSTGRESQL } from './forms/postgresql';

defineSearch(POSTGRESQL, ['primary-behind', 'take-over-waits', 'replicas-silent', 'other-history']);
defineSearch(PATRONI, ['members-silent', 'no-primary-to-copy']);
