# Keeps those statements of a dump that the owner of the database WANTED (or of any, for `*`) can run. It fails unless the
# dump is complete. It is no guard: the server checks the privileges.
#
# It leaves out the EXCLUDED_SCHEMAS. In the folder WORK, it writes `policies`, and `settings` for the database TARGET. It
# reads `extensions` and `extension-tables` there, if postgresql.sh has written them.

#include text.awk

# Follows quotes from line to line. pg_dump doubles a quote within a string, also after a backslash.
function ends_statement(text,  at) {
  while (1) {
    if (closing != "") {
      if (!(at = index(text, closing))) return 0
      text = substr(text, at + length(closing))
    }
    closing = ""
    if (!match(text, /['"]|[$][A-Za-z_0-9]*[$]/)) return text ~ /; *$/
    closing = substr(text, RSTART, RLENGTH)
    text = substr(text, RSTART + RLENGTH)
  }
}

function connected_name(text) {
  if (!sub(/^.connect -reuse-previous=on "dbname='/, "", text)) return substr(text, 10)
  sub(/'"$/, "", text); gsub(/""/, "\"", text); gsub(/\\'/, "'", text)
  return text
}

function unquoted(name) { gsub(/"/, "", name); return name }

# The name after the first match of `start`, with its schema.
function name_after(start,  rest) {
  match($0, start); rest = substr($0, RSTART + RLENGTH)
  match(rest, /^("[^"]*"|[^ ;("])+/)
  return substr(rest, 1, RLENGTH)
}

# A comment before each object names its schema. pg_restore and pg_dumpall write it too.
function schema_of_entry(text) {
  if (sub(/; Type: SCHEMA; .*/, "", text)) return substr(text, 10)
  if (sub(/^-- Name: SCHEMA /, "", text)) { sub(/; Type: .*/, "", text); return unquoted(text) }
  sub(/; Owner: .*/, "", text); sub(/.*; Schema: /, "", text)
  return text
}

function leave_out(what) { note("Left out: " what); return "none" }

function place_extension(  name) {
  name = unquoted(name_after("EXTENSION (IF NOT EXISTS )?"))
  if (!knows_extensions) return "load"
  if (extensions[name] == "usable") {
    if (unquoted(name_after(" WITH SCHEMA ")) in is_excluded) print "CREATE SCHEMA IF NOT EXISTS " name_after(" WITH SCHEMA ") ";"
    return "load"
  }
  lacks_extension = 1
  if (extensions[name] == "") return leave_out("the extension " name ", which the image of the servers lacks")
  return leave_out("the extension " name ", which needs a superuser. To have it, add it to the extensions of addDatabase")
}

# A dump has rows and policies for some tables that only their extension creates.
function is_lost(table) {
  table = unquoted(table)
  return lacks_extension && !(table in is_created) && !(table in is_of_extension)
}

function place_rows(table) {
  if (is_trial) return "none"
  return is_lost(table) ? leave_out("the rows of " unquoted(table) ", whose extension is left out") : "load"
}

# People stop the writes to a source with the first of these. The others name what only the source has.
function place_setting(  name) {
  sub(/^ALTER DATABASE ("[^"]*"|[^ "])+ /, "")
  name = unquoted($2)
  if (name ~ /^cdk8s_stateful[.]/) return "none"
  if (name ~ /^(default_transaction_read_only|role|session_authorization|.*_tablespaces?|local_preload_libraries)$/) {
    return leave_out("the setting " name ", which is meant for the source")
  }
  print name > (work "/setting-names")
  $0 = "ALTER DATABASE " ENVIRON["TARGET"] " " $0
  return "settings"
}

function destination() {
  if (/^CREATE (UNLOGGED )?TABLE /) count_table()
  if (wanted != database && wanted != "*") return "none"
  if (schema in is_excluded && !/^SET /) return "none"
  if (/^CREATE (UNLOGGED )?TABLE /) is_created[unquoted(name_after("TABLE (IF NOT EXISTS )?"))] = 1
  if (/^(COPY|INSERT INTO) /) return place_rows(name_after("^(COPY|INSERT INTO) "))
  if (is_trial && /^(SELECT pg_catalog[.](lo|setval)|COMMENT ON LARGE OBJECT |REFRESH |BEGIN;|COMMIT;)/) return "none"
  if (/^CREATE EXTENSION /) return place_extension()
  if (/^ALTER DATABASE ("[^"]*"|[^ "])+ SET /) return place_setting()
  if (match($0, "^(CREATE (" privileged ") [^ ;]+|SECURITY LABEL)")) return leave_out(substr($0, 1, RLENGTH))
  # Without these, every reader could call a function that runs as the owner.
  if (/^REVOKE ALL ON (FUNCTION|PROCEDURE) .* FROM PUBLIC;$/) {
    return unquoted(name_after("(FUNCTION|PROCEDURE) ")) in is_own_routine ? "load" : "none"
  }
  if (/^CREATE (OR REPLACE )?(FUNCTION|PROCEDURE|AGGREGATE) /) is_own_routine[unquoted(name_after("(FUNCTION|PROCEDURE|AGGREGATE) "))] = 1
  if (/^(GRANT|REVOKE|ALTER DEFAULT PRIVILEGES|(RE)?SET SESSION AUTHORIZATION)/) return "none"
  if (/^ALTER .* OWNER TO ([a-z_0-9]+|".*");$/) return "none"
  if ($0 ~ "^(CREATE|ALTER|COMMENT ON) (DATABASE|ROLE|TABLESPACE|" privileged ") ") return "none"
  if (/^(COMMENT ON (EXTENSION|SCHEMA "?public"?) |SET (transaction_timeout|default_tablespace) )/) return "none"
  # From the option --clean.
  if (/^DROP |^SELECT pg_catalog.lo_unlink|^ALTER (FOREIGN )?TABLE .* DROP (CONSTRAINT .*|DEFAULT);$/) return "none"
  if (/^ALTER TABLE .* ROW LEVEL SECURITY;$/ && is_lost(name_after("TABLE (ONLY )?"))) return "none"
  if (/^(CREATE|COMMENT ON) POLICY /) return is_lost(name_after("POLICY (\"[^\"]*\"|[^ \"])+ ON ")) ? "none" : "policies"
  if (/^SET client_encoding /) { print > (work "/policies"); print > (work "/settings") }
  if (lacks_extension && /^SELECT pg_catalog.setval/) sub(/'.*'/, "pg_catalog.to_regclass(&)")
  sub(/^CREATE SCHEMA (IF NOT EXISTS )?/, "CREATE SCHEMA IF NOT EXISTS ")
  return "load"
}

BEGIN {
  privileged = "EVENT TRIGGER|PUBLICATION|SUBSCRIPTION|FOREIGN DATA WRAPPER|SERVER|USER MAPPING FOR"
  work = ENVIRON["WORK"]
  for (count = split(ENVIRON["EXCLUDED_SCHEMAS"], fields, "\n"); count > 0; count--) is_excluded[fields[count]] = 1
  while ((getline line < (work "/extensions")) > 0) { split(line, fields, "|"); extensions[fields[1]] = fields[2]; knows_extensions = 1 }
  while ((getline line < (work "/extension-tables")) > 0) is_of_extension[unquoted(line)] = 1
}
has_rows { if (target == "load") print; has_rows = $0 != "\\."; next }
!is_open {
  if (/^-- PostgreSQL database (cluster )?dump$/) begun++
  if (/^-- PostgreSQL database (cluster )?dump complete$/) { completed++; schema = "" }
  if (/^-- .*Name: .*; Type: .*; Schema: /) schema = schema_of_entry($0)
  if (/^\\connect /) database = connected_name($0)
  if (/^(--|\\(connect|encoding|restrict|unrestrict) )/ || $0 == "") next
  target = destination()
  is_copy = /^COPY /
}
target == "load" { print }
target == "policies" || target == "settings" { print > (work "/" target) }
{ is_open = !ends_statement($0); has_rows = is_copy && !is_open }
END { exit !begun || begun != completed }
