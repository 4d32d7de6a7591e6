-- Creates the declared roles and databases, and sets the passwords. psql goes on after an error, so one declaration
-- that fails does not hold up the others.

#include declared.sql

-- An owner that does not exist yet was never declared before, so grants.sql may hand an existing database over to it.
SELECT format('ALTER DATABASE %I SET cdk8s_stateful.owner = %L', datname, actual)
FROM owners WHERE recorded IS NULL AND declared NOT IN (SELECT rolname FROM pg_roles) \gexec

-- With the setting, access-records.sql tells a new role from one that has lost all privileges.
SELECT DISTINCT format('CREATE ROLE %1$I; ALTER ROLE %1$I SET cdk8s_stateful.created = on', name)
FROM logins, unnest(ARRAY[login, role]) AS name WHERE name NOT IN (SELECT rolname FROM pg_roles) \gexec

-- A further version of a password is a member that acts as its role, so it owns nothing itself. It becomes one
-- once. The login can reset its setting `role`, which is the only record of releases up to 1.3.0.
SELECT concat(CASE WHEN NOT coalesce(rolconfig && ARRAY['role=' || role, 'cdk8s_stateful.member=on'], false)
  THEN format('GRANT %I TO %I; ', role, login) END,
  format('ALTER ROLE %1$I SET role = %2$L; ALTER ROLE %1$I SET cdk8s_stateful.member = on', login, role))
FROM logins JOIN pg_roles ON rolname = login WHERE login <> role \gexec

-- An end of the validity, or a limit of no connections, would lock a declared login out.
SELECT format('ALTER ROLE %I VALID UNTIL ''infinity''', login)
FROM logins JOIN pg_roles ON rolname = login WHERE rolvaliduntil < 'infinity' \gexec
SELECT DISTINCT format('ALTER ROLE %I CONNECTION LIMIT -1', rolname)
FROM logins JOIN pg_roles ON rolname IN (login, role) WHERE rolconnlimit = 0 \gexec

#include role-settings.sql
#include role-attributes.sql

-- The setting records the grant, so that a revocation lasts.
SELECT format('GRANT %1$I TO %2$I; ALTER ROLE %2$I SET cdk8s_stateful.reserved = on', rolname, f[2])
FROM lines, pg_roles WHERE f[1] = 'migrator' AND rolname = 'pg_use_reserved_connections'
AND f[2] NOT IN (SELECT holder FROM own WHERE name = 'cdk8s_stateful.reserved') \gexec

-- The server reads the files itself, so no statement of a client has a password. The context of an error would.
DO $do$ DECLARE each record; BEGIN
  FOR each IN SELECT * FROM logins, pg_read_binary_file('/accounts/' || key, 0, 1048576, true) AS password
  WHERE password IS NOT NULL LOOP BEGIN
    EXECUTE format('ALTER ROLE %I LOGIN PASSWORD %L', each.login, convert_from(each.password, 'UTF8'));
  EXCEPTION WHEN others THEN RAISE WARNING 'cannot set the password of %: SQLSTATE %', each.login, SQLSTATE;
  END; END LOOP;
END $do$;

-- Only template0 may be copied with another locale.
SELECT concat(format('CREATE DATABASE %I OWNER %I', f[2], f[3]), (
  SELECT format(' TEMPLATE template0 %s %L', CASE f[3] WHEN 'icu' THEN 'LOCALE_PROVIDER icu ICU_LOCALE' ELSE 'LOCALE' END, f[4])
  FROM lines WHERE f[1:2] = ARRAY['locale', base.f[2]]))
FROM lines AS base WHERE f[1] = 'database' AND f[2] NOT IN (SELECT datname FROM pg_database) \gexec

-- From 16 on, the server stores the canonical form of a tag of ICU, such as `he` for `iw`. A collation shows that form,
-- and the setting cdk8s_stateful.locale tells check.sh that the database has the declared locale.
CREATE TEMP VIEW other_tags AS SELECT datname, f[4] AS declared, stored
FROM lines JOIN pg_database AS base ON f[1:3] = ARRAY['locale', datname::text, 'icu'], to_jsonb(base) AS fields,
  coalesce(fields ->> 'datlocale', fields ->> 'daticulocale') AS stored
WHERE stored <> f[4];
SELECT DISTINCT format('CREATE COLLATION pg_temp.%1$I (provider = icu, locale = %1$L)', declared) FROM other_tags \gexec
SELECT format('ALTER DATABASE %I SET cdk8s_stateful.locale = %L', datname, declared)
FROM other_tags JOIN pg_collation AS trial ON collname = declared AND collnamespace = pg_my_temp_schema(),
  to_jsonb(trial) AS fields
WHERE stored = coalesce(fields ->> 'colllocale', fields ->> 'colliculocale') \gexec
