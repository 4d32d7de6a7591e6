-- Loads the lines of /accounts/declared, which ../shared/declared.sh describes.

\set lines `cat /accounts/declared`
CREATE TEMP TABLE lines AS
SELECT string_to_array(line, E'\t') AS f FROM regexp_split_to_table(:'lines', E'\n') AS line;
CREATE TEMP VIEW logins AS SELECT f[2] AS login, f[3] AS role, f[4] AS key FROM lines WHERE f[1] = 'login';
