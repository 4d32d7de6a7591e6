#!/bin/bash
# Tries each declared login, as an application would.

#include client-options.sh
#include ../../toolkit/logins/check-logins.sh
log_in() { MYSQL_PWD=$password timeout 10 "$client" "${options[@]}" "--user=$user" "--database=$database" -e ''; }
check_logins
