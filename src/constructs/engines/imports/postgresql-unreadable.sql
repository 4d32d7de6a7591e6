-- Lists what pg_dump could not read at the source: the name, its extension or `-`, its kind, and the reason.

SELECT format('%I.%I', nspname, relname), coalesce(extname, '-'), relkind::text, reason
FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
LEFT JOIN pg_extension ON pg_class.oid = ANY (extconfig),
LATERAL (SELECT CASE
  WHEN NOT has_schema_privilege(relnamespace, 'USAGE') THEN 'lacks USAGE on its schema'
  WHEN NOT has_table_privilege(pg_class.oid, 'SELECT') THEN 'lacks SELECT'
  WHEN relkind = 'r' AND row_security_active(pg_class.oid) THEN 'is subject to its row-level security'
END) AS found (reason)
WHERE reason IS NOT NULL AND relkind IN ('r', 'p', 'S') AND nspname !~ '^(pg_|information_schema$)'
AND nspname <> ALL (string_to_array(:'excluded', chr(10)))
AND (extname IS NOT NULL OR NOT EXISTS (
  SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e'))
UNION
SELECT 'large objects', '-', 'L', 'lacks SELECT on some' FROM pg_largeobject_metadata
WHERE NOT current_setting('lo_compat_privileges')::bool AND NOT pg_has_role(lomowner, 'USAGE') AND NOT EXISTS (
  SELECT FROM aclexplode(lomacl) WHERE privilege_type = 'SELECT' AND (grantee = 0 OR pg_has_role(grantee, 'USAGE')))
ORDER BY 1;
