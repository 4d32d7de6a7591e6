import { defineSearch } from './define-search';
import { MYSQL_ASYNCHRONOUS } from './forms/mysql-asynchronous';
import { MYSQL_GROUP } from './forms/mysql-group';

defineSearch(MYSQL_ASYNCHRONOUS, ['primary-behind', 'take-over-waits', 'replicas-silent', 'other-history']);
defineSearch(MYSQL_GROUP, ['members-silent', 'other-history']);
