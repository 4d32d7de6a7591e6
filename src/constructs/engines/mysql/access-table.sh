# The table that records the access of each login to each database, as access.sh has applied it last.

access_table=mysql.cdk8s_stateful_access
create_access_table="CREATE TABLE IF NOT EXISTS $access_table (login varbinary(384), db varbinary(256),
  access varchar(16), PRIMARY KEY (login, db)) ENGINE = InnoDB"
