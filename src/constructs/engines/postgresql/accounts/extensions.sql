-- Creates and updates the declared extensions of the database of the connection.

CREATE TEMP VIEW extensions AS SELECT f[3] AS name FROM lines WHERE f[1] = 'extension' AND f[2] = current_database();

-- An extension is created in the first schema of the path.
SELECT 'SET search_path = public', format('CREATE EXTENSION IF NOT EXISTS %I CASCADE', name), 'RESET search_path'
FROM extensions WHERE name NOT IN (SELECT extname FROM pg_extension) \gexec

SELECT format('ALTER EXTENSION %I UPDATE TO %L', extname, f[4])
FROM lines JOIN pg_extension ON f[1:3] = ARRAY['version', current_database()::text, extname::text]
WHERE extversion <> f[4] AND NOT EXISTS (
  SELECT FROM pg_extension_update_paths(extname) WHERE (source, target) = (f[4], extversion) AND path IS NOT NULL
) \gexec

-- Only the owner of an extension may run ALTER EXTENSION, and no statement hands one over. Its objects stay with the
-- superuser, as they do when the owner creates a trusted extension. The first superuser has the OID 10.
WITH handed AS (
  UPDATE pg_extension SET extowner = datdba FROM pg_database
  WHERE datname = current_database() AND datdba <> 10 AND extowner = 10 AND extname IN (SELECT name FROM extensions)
  RETURNING pg_database.oid AS base, pg_extension.oid AS id, extowner
) INSERT INTO pg_shdepend
SELECT base, 'pg_extension'::regclass, id, 0, 'pg_authid'::regclass, extowner, 'o' FROM handed;
