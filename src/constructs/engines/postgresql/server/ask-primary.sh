# ask_primary STATEMENT runs on a standby, as the role that replicates. Needs library.sh.

# With this member's name, a base backup would count as the synchronous standby.
primary_connection() { echo "$(postgres -C primary_conninfo) dbname=postgres application_name=copy connect_timeout=10"; }
ask_primary() { sql -d "$(primary_connection)" -c "$1" 2> /dev/null; }
