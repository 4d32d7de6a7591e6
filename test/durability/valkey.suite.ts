import { defineSearch } from './define-search';
import { SENTINEL } from './forms/sentinel';
import { VALKEY } from './forms/valkey';

defineSearch(VALKEY, ['primary-behind', 'take-over-waits', 'replicas-silent', 'other-history']);
defineSearch(SENTINEL, ['no-successor', 'sentinels-silent', 'last-server-empty']);
