/** Goal: the volumes that earlier releases wrote open in the present servers. */
import { testOldVolumes } from './old-volumes';
import { MARIADB } from '../engines/mariadb/target';
import { MONGODB } from '../engines/mongodb/target';
import { MYSQL } from '../engines/mysql/target';
import { POSTGRESQL } from '../engines/postgresql/target';
import { VALKEY } from '../engines/valkey/target';

testOldVolumes([POSTGRESQL, VALKEY, MARIADB, MYSQL, MONGODB]);
