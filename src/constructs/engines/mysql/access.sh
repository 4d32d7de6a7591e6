# The functions of databases.sh that change privileges. They do so only if the declared access differs from its record,
# so that a REVOKE stays. A record is written last, so an interrupted change is repeated.
#
# The access `unknown` is that of a user from before the records. The row without a login says that those are entered.
#
# Uses the variables client and tab, and the functions fail, query, sql and text.

#include access-table.sh
#include apply-grant.sh

# earlier_logins USER ROLE prints the logins of the earlier versions of the password.
earlier_logins() {
  local version
  if [ "$1" = "$2" ]; then return 0; fi
  printf '%s\n' "$2"
  for ((version = 2; version < ${1##*_v}; version++)); do printf '%s\n' "$2_v$version"; done
}

# grants_of USER prints DATABASE ACCESS.
grants_of() {
  declared grant | while IFS=$tab read -r grantee rest; do
    if [ "$grantee" = "$1" ]; then printf '%s\n' "$rest"; fi
  done
}

# text_list FIRST prints it and the lines of the input as a list for IN.
text_list() {
  text "$1"
  while IFS= read -r line; do printf ,; text "$line"; done
}

begin_records() {
  local rows="('', '', 'begun')" what='The record of access' user role name logins row
  sql "$what" "SHOW TABLES FROM mysql LIKE '${access_table#*.}'" || return
  if [ -z "$output" ]; then sql "$what" "$create_access_table" || return; fi
  sql "$what" "SELECT 1 FROM $access_table WHERE login = ''" || return
  if [ -n "$output" ]; then return 0; fi
  while IFS=$tab read -r user role _; do
    logins=$(earlier_logins "$user" "$role" | text_list "$user")
    while IFS=$tab read -r name _; do
      sql "$what" "SELECT CONCAT('0x', HEX(user), ',0x', HEX(schema_name)) FROM mysql.user, information_schema.schemata
        WHERE host = '%' AND CAST(user AS BINARY) IN ($logins) AND CAST(schema_name AS BINARY) = $(text "$name")" || return
      for row in $output; do [[ $rows = *"($row,"* ]] || rows="$rows, ($row, 'unknown')"; done
    done < <(grants_of "$user")
  done < <(declared login)
  # This fails if another member of Galera was quicker, whose new users would count as earlier ones.
  sql "$what" "INSERT INTO $access_table VALUES $rows"
}

# forget_if_dropped USER
forget_if_dropped() {
  sql "The user $1" "SELECT 1 FROM mysql.user WHERE host = '%' AND CAST(user AS BINARY) = $(text "$1")" || return
  [ -n "$output" ] || sql "The user $1" "DELETE FROM $access_table WHERE login = $(text "$1")"
}

# copy_grants FROM TO copies roles, and all but global privileges.
copy_grants() {
  local from="\`${1//\`/\`\`}\`@\`%\`" to="\`${2//\`/\`\`}\`@\`%\`" grants line form
  grants=$(query "SET sql_mode = ''; SHOW GRANTS FOR $from") || return
  while IFS= read -r line; do
    case $line in *' ON *.* TO '* | 'GRANT PROXY '* | REVOKE*) continue ;; esac
    # MySQL 5.7 has the second form.
    for form in " $from" " '$1'@'%'"; do
      if [[ $line = *"$form"* ]]; then apply_grant "${line%"$form"*} $to${line##*"$form"}" || return; fi
    done
  done <<< "$grants"
  if [ "$client" = mariadb ]; then return 0; fi
  sql "The user $2" "/*!80000 SELECT CONCAT(QUOTE(default_role_user), '@', QUOTE(default_role_host))
    FROM mysql.default_roles WHERE host = '%' AND CAST(user AS BINARY) = $(text "$1") */" || return
  [ -z "$output" ] || query "ALTER USER $to DEFAULT ROLE ${output//$'\n'/,}"
}

# inherit_access USER ROLE. A new version of a password begins with the privileges that the one before has by now.
inherit_access() {
  local logins source rows
  if [ "$1" = "$2" ]; then return 0; fi
  logins=$(earlier_logins "$1" "$2" | text_list "$1")
  sql "The user $1" "SELECT user FROM mysql.user JOIN $access_table ON login = CAST(user AS BINARY)
    WHERE host = '%' AND login IN ($logins) ORDER BY LENGTH(login) DESC, login DESC LIMIT 1" || return
  source=${output:-$1}
  if [ "$source" = "$1" ]; then return 0; fi
  # The records are read before the privileges, which another member of Galera may be granting.
  sql "The user $1" "SELECT CONCAT('(@login, 0x', HEX(db), ', ', QUOTE(access), ')') FROM $access_table
    WHERE login = $(text "$source")" || return
  rows=${output//$'\n'/,}
  copy_grants "$source" "$1" || fail "The user $1" "the privileges of $source cannot be copied." || return
  sql "The user $1" "SET @login = $(text "$1"); REPLACE INTO $access_table VALUES $rows"
}

# apply_access USER DATABASE ACCESS. A lower access only revokes.
apply_access() {
  local what="The access of $1 to $2" rights pattern on account record
  case $3 in
    owner) rights=ALL ;;
    read-write) rights='SELECT,SHOW VIEW,INSERT,UPDATE,DELETE,EXECUTE,LOCK TABLES,CREATE TEMPORARY TABLES' ;;
    *) rights='SELECT,SHOW VIEW' ;;
  esac
  # In GRANT, _ and % are wildcards.
  pattern=$(sed 's/[\\_%]/\\&/g' <<< "$2")
  on="ON \"${pattern//$double/$double$double}\".*" account="$(text "$1")@'%'"
  record="REPLACE INTO $access_table SET login = $(text "$1"), db = $(text "$2"), access ="
  sql "$what" "SELECT access FROM $access_table WHERE login = $(text "$1") AND db = $(text "$2")" || return
  case $output,$3 in
    "$3,$3") return 0 ;;
    unknown,*) echo "The user $1 is older than the record of its access to $2, and gets no further privilege there." ;;
    owner,* | read-write,read-only) ;;
    *) sql "$what" "$record 'unfinished'; GRANT $rights $on TO $account" || return ;;
  esac
  sql "$what" "SELECT privilege_type FROM information_schema.schema_privileges WHERE '$rights' <> 'ALL'
    AND CAST(grantee AS BINARY) = $(text "'$1'@'%'") AND CAST(table_schema AS BINARY) = $(text "$pattern")
    AND NOT FIND_IN_SET(privilege_type, '$rights')" || return
  if [ -n "$output" ]; then sql "$what" "REVOKE ${output//$'\n'/,} $on FROM $account" || return; fi
  sql "$what" "$record '$3'"
}

# A grant that is declared again later counts as new. A revoked login may return, or be the source of the next one.
forget_undeclared() {
  local pairs="('', '')" user name
  while IFS=$tab read -r user name _; do pairs="$pairs, ($(text "$user"), $(text "$name"))"; done < <(declared grant)
  sql 'The record of access' "DELETE FROM $access_table
    WHERE (login, db) NOT IN ($pairs) AND login NOT IN ($(declared revoked | text_list ''))"
}
