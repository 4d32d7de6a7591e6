-- Gives the database of the connection its declared owner, extensions, publications and grants.

#include declared.sql
CREATE TEMP VIEW owner AS SELECT oid, rolname AS owner
FROM lines JOIN pg_roles ON rolname = f[3] WHERE f[1] = 'database' AND f[2] = current_database();
CREATE TEMP VIEW grants AS SELECT login, role, f[4] AS access, owner
FROM owner, lines JOIN logins ON login = f[2] WHERE f[1] = 'grant' AND f[3] = current_database();

#include access-records.sql

-- The objects of others, before a change of the owner. Roles get their access to those that the owner takes over.
CREATE TEMP TABLE foreign_objects AS SELECT tableoid AS class, oid AS id, pg_get_userbyid(relowner)::text AS holder
FROM pg_class WHERE oid >= 16384 AND relowner NOT IN (SELECT oid FROM owner)
UNION ALL SELECT tableoid, oid, pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspowner NOT IN (SELECT oid FROM owner);

-- If the declaration has changed, the new owner gets the objects of the former one, in one transaction. An owner that
-- an administrator has chosen stays: the application would otherwise escape its row security.
DO $do$ DECLARE state record; former pg_roles; new text; statement text; others text[]; BEGIN
  SELECT * INTO state FROM owners WHERE datname = current_database();
  SELECT owner INTO new FROM owner;
  IF new IS NULL OR new = state.recorded THEN RETURN; END IF;
  EXECUTE format('ALTER DATABASE %I SET cdk8s_stateful.owner = %L', current_database(), new);
  IF state.actual IS DISTINCT FROM state.recorded THEN RETURN; END IF;
  SELECT * INTO former FROM pg_roles WHERE rolname = state.actual;
  EXECUTE format('ALTER DATABASE %I OWNER TO %I', current_database(), new);
  FOR statement IN SELECT format('ALTER ROLE %I IN DATABASE %I RESET role', login, current_database())
  FROM grants WHERE role = new LOOP EXECUTE statement; END LOOP;
  IF former.rolsuper THEN
    -- REASSIGN OWNED refuses the first superuser, who also owns the catalog. OIDs from 16384 on are of users.
    FOR statement IN SELECT format('ALTER %s %s OWNER TO %I', replace(type, 'composite ', ''), identity, new) FROM (
      SELECT tableoid, oid, nspowner FROM pg_namespace WHERE nspname !~ '^pg_'
      UNION ALL SELECT tableoid, oid, relowner FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S', 'c')
      UNION ALL SELECT tableoid, oid, proowner FROM pg_proc WHERE NOT prosecdef
      UNION ALL SELECT tableoid, oid, typowner FROM pg_type WHERE typtype IN ('e', 'd', 'r')
    ) AS objects (class, id, owner_id), pg_identify_object(class, id, 0)
    WHERE id >= 16384 AND owner_id = former.oid AND coalesce(schema, '') !~ '^pg_' AND NOT EXISTS (
      SELECT FROM pg_depend WHERE (classid, objid, objsubid) = (class, id, 0)
      AND (deptype = 'e' OR type = 'sequence' AND deptype IN ('a', 'i'))
    ) LOOP EXECUTE statement; END LOOP;
    RETURN;
  END IF;
  -- REASSIGN OWNED also takes the other databases of the former owner. Give them back.
  others := ARRAY(SELECT format('ALTER DATABASE %I OWNER TO %I', datname, former.rolname)
    FROM pg_database WHERE datdba = former.oid);
  EXECUTE format('REASSIGN OWNED BY %I TO %I', former.rolname, new);
  FOREACH statement IN ARRAY others LOOP EXECUTE statement; END LOOP;
  -- Old pods of the application still log in as the former owner.
  IF pg_has_role(new, former.oid, 'MEMBER') THEN EXECUTE format('REVOKE %I FROM %I', former.rolname, new); END IF;
  EXECUTE format('GRANT %I TO %I', new, former.rolname);
  EXECUTE format('ALTER ROLE %I IN DATABASE %I SET role = %L', former.rolname, current_database(), new);
  CALL pg_temp.record_access(former.rolname, 'owner', new);
END $do$;

DO $do$ DECLARE state record; BEGIN
  FOR state IN SELECT * FROM owners WHERE datname = current_database() AND actual <> declared LOOP
    RAISE LOG 'The database % belongs to %, and not to the declared owner %. That stays.',
      state.datname, state.actual, state.declared
    USING HINT = format('To hand it over with all objects: ALTER DATABASE %I SET cdk8s_stateful.owner = %L',
      state.datname, state.actual);
  END LOOP;
END $do$;

#include extensions.sql

-- The warning about wal_level would count as a failure. Synthesis has given it.
SELECT 'SET client_min_messages = error', format('CREATE PUBLICATION %I FOR ALL TABLES', f[3]), 'RESET client_min_messages'
FROM lines WHERE f[1:2] = ARRAY['publication', current_database()::text]
AND f[3] NOT IN (SELECT pubname FROM pg_publication) \gexec

-- By default, every role may enter every database. Roles that an administrator has created until now keep that right.
SELECT format('GRANT CONNECT ON DATABASE %1$I TO %2$s; REVOKE CONNECT ON DATABASE %1$I FROM PUBLIC',
  current_database(), string_agg(quote_ident(rolname), ', '))
FROM pg_roles WHERE rolname IN (SELECT role FROM grants) OR rolcanlogin AND rolname NOT IN (SELECT login FROM logins)
HAVING has_database_privilege('public', current_database(), 'CONNECT') \gexec

SELECT format('ALTER ROLE %I IN DATABASE %I SET role = %L', login, current_database(), owner)
FROM grants WHERE access = 'owner' AND role <> owner \gexec
SELECT format('ALTER ROLE %I IN DATABASE %I RESET role', login, current_database())
FROM grants WHERE access <> 'owner' \gexec

#include access.sql
