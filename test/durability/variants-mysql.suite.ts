import { defineSearch } from './define-search';
import { GALERA } from './forms/galera';
import { MYSQL_ASYNCHRONOUS } from './forms/mysql-asynchronous';
import { MYSQL_GROUP } from './forms/mysql-group';

defineSearch(GALERA, 'without marker');
defineSearch(MYSQL_ASYNCHRONOUS, 'without marker');
defineSearch(MYSQL_GROUP, 'without marker');
