# Keeps those statements of a dump that the owner of the database WANTED can run. It fails unless the dump has its end.
# It is no guard: the server checks the privileges. Outside of routines, no string of a dump spans lines.

#include text.awk

function quoted_name(text) {
  match(text, /`([^`]|``)+`/)
  text = substr(text, RSTART + 1, RLENGTH - 2); gsub(/``/, "`", text)
  return text
}
function is_wanted() { return wanted != "" && (database == wanted || database == "(unnamed)") }
function keep(text) { if (is_wanted()) print text }

is_skipping { is_skipping = !/;$/; next }
# Some errors need a row, such as that of a group for a table without a primary key.
is_trial && !is_routine && /^(INSERT|REPLACE) / && has_rows[database, quoted_name($0)]++ { is_skipping = !/;$/; next }
/^(INSERT |REPLACE INTO `|[(])/ { keep($0); next }
{ start = tolower(substr($0, 1, 80)); sub(/^\/[*]m?![0-9]+ ?/, "", start) }
start ~ /^delimiter / { is_routine = $2 != ";" }
/^(\/[*]!|CREATE )/ { sub(/DEFINER=(`[^`]*`|"[^"]*"|[^ *`"])+/, "DEFINER=CURRENT_USER") }
/^ALTER DATABASE `/ { sub(/`([^`]|``)+`/, "") }
# MySQL 8 has dropped this mode.
start ~ /^set sql_mode/ { gsub(/NO_AUTO_CREATE_USER,|,?NO_AUTO_CREATE_USER/, "") }
is_routine { keep($0); next }

/^-- Dump completed|=@OLD_(SQL_MODE|COLLATION_CONNECTION) [*]\/;$/ { is_whole = 1 }
/^(\/[*]M?!999999|mysqldump: .Warning)/ { next }
/^(USE|CREATE DATABASE) .*`/ {
  database = quoted_name($0)
  if (match($0, /DEFAULT CHARACTER SET [A-Za-z0-9_ ]+/)) keep("ALTER DATABASE " substr($0, RSTART, RLENGTH) ";")
  next
}
start ~ /^(set (@@global|global|@@session.sql_log_bin)|change (master|replication)|(start|stop) (all )?(slave|replica))/ ||
start ~ /^((un)?lock tables|flush |drop database|(create|alter) (user|role)|grant |revoke |set default role)/ ||
start ~ /^(create table if not exists|replace into) mysql[.]/ { is_skipping = !/;$/; next }
# A group and Galera limit the size of a transaction.
start ~ /^set .*autocommit ?= ?0;$/ { sub(/0;$/, "1;") }
/^CREATE TABLE / && database !~ /^(mysql|sys|information_schema|performance_schema|restored)$/ { count_table() }
/^[)] / && is_wanted() && sub(/ \/[*]!50100 TABLESPACE `[^`]*` [*]\//, "") { note("Left out: the tablespaces of tables") }
/^[)] ENGINE=(MyISAM|Aria)/ && is_wanted() {
  sub(/MyISAM|Aria/, "InnoDB"); gsub(/ (PAGE_CHECKSUM=.|TRANSACTIONAL=.|ROW_FORMAT=(FIXED|PAGE))/, "")
  note("Tables of MyISAM and Aria get InnoDB, which replication and backups need.")
}
{ keep($0) }
END { exit !is_whole }
