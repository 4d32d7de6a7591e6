import { defineSearch } from './define-search';
import { SENTINEL } from './forms/sentinel';
import { VALKEY } from './forms/valkey';

defineSearch(SENTINEL, 'without marker');
defineSearch(VALKEY, 'without marker');
