-- Copies the settings of a role to the logins that act as it, because SET ROLE applies none of them:
-- https://www.postgresql.org/docs/current/sql-set-role.html. A login's own settings win. The setting
-- cdk8s_stateful.copied lists the copies, so that they also follow a RESET.

CREATE TEMP VIEW settings AS
SELECT rolname::text AS holder, setdatabase AS base, split_part(entry, '=', 1) AS name, entry, entry IN (
  SELECT unnest(option_value::text[]) FROM pg_options_to_table(setconfig) WHERE option_name = 'cdk8s_stateful.copied'
) AS is_copy FROM pg_db_role_setting JOIN pg_roles ON oid = setrole, unnest(setconfig) AS entry;
CREATE TEMP VIEW own AS SELECT * FROM settings WHERE NOT is_copy AND name <> 'cdk8s_stateful.copied';

-- The timeout of a migration's role counts as a copy, so a setting of the role or of the owner wins.
-- The base 0 stands for all databases. A role with the access `owner` acts as the owner only in that database.
CREATE TEMP VIEW inherited AS SELECT DISTINCT ON (login, base, name) login AS holder, base, entry FROM (
  SELECT login, base, name, entry, 1 AS rank FROM logins JOIN own ON holder = role
  UNION ALL SELECT login, oid, name, entry, CASE base WHEN 0 THEN 3 ELSE 2 END
  FROM owners JOIN pg_database USING (datname) JOIN own ON holder = declared AND base IN (0, oid)
  JOIN lines ON f = ARRAY['grant', f[2], datname::text, 'owner'] JOIN logins ON login = f[2] AND role <> declared
  WHERE name NOT IN (SELECT name FROM own WHERE holder IN (login, role) AND base = 0)
  UNION ALL SELECT login, 0, 'lock_timeout', 'lock_timeout=' || f[3], 4 FROM logins JOIN lines ON f[1:2] = ARRAY['lock-timeout', role]
) AS offered WHERE name !~ '^(role$|cdk8s_stateful\.)'
AND (login, base, name) NOT IN (SELECT holder, base, name FROM own)
ORDER BY login, base, name, rank;

-- ALTER ROLE only creates the row. It would quote a list such as search_path a second time.
DO $do$ DECLARE each record; kept text[]; copies text[]; BEGIN
  FOR each IN SELECT DISTINCT holder, base FROM (
    SELECT * FROM inherited UNION ALL SELECT holder, base, entry FROM settings JOIN logins ON login = holder AND is_copy
  ) AS wanted_and_present GROUP BY holder, base, entry HAVING count(*) = 1 LOOP
    kept := ARRAY(SELECT entry FROM own WHERE (holder, base) = (each.holder, each.base));
    copies := ARRAY(SELECT entry FROM inherited WHERE (holder, base) = (each.holder, each.base));
    EXECUTE format('ALTER ROLE %I %s SET cdk8s_stateful.copied = %L', each.holder,
      (SELECT format('IN DATABASE %I', datname) FROM pg_database WHERE oid = each.base), copies);
    UPDATE pg_db_role_setting SET setconfig = kept || copies || format('cdk8s_stateful.copied=%s', copies)
    WHERE (pg_get_userbyid(setrole), setdatabase) = (each.holder, each.base);
  END LOOP;
END $do$;
