-- Loads the lines of /accounts/declared, which toolkit/logins/declared.sh describes.

\set lines `cat /accounts/declared`
CREATE TEMP TABLE lines AS
SELECT string_to_array(line, E'\t') AS f FROM regexp_split_to_table(:'lines', E'\n') AS line;
CREATE TEMP VIEW logins AS SELECT f[2] AS login, f[3] AS role, f[4] AS key FROM lines WHERE f[1] = 'login';

-- The setting cdk8s_stateful.owner of a database records the owner that was declared last.
CREATE TEMP VIEW owners AS SELECT datname, f[3] AS declared, pg_get_userbyid(datdba)::text AS actual, (
  SELECT option_value FROM pg_db_role_setting, pg_options_to_table(setconfig)
  WHERE setdatabase = pg_database.oid AND setrole = 0 AND option_name = 'cdk8s_stateful.owner'
) AS recorded FROM lines JOIN pg_database ON datname = f[2] WHERE f[1] = 'database';
