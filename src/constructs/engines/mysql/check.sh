#!/bin/bash
# Tries each declared login, as an application would.

#include ../../toolkit/logins/check-logins.sh
ask() {
  #include client-options.sh
  MYSQL_PWD=$password timeout 10 "$client" "${options[@]}" "--user=$user" "--database=$database" -NBe "$1"
}

# MariaDB lets an expired login in, and refuses its statements. The limit of a user is for its application.
log_in() { ask 'DO 1'; }
log_in_again() {
  answer=$(log_in 2>&1) && return
  echo "${answer:-no answer}"
  [[ $answer == *max_user_connections* ]]
}

try_writing() {
  case $(ask 'SELECT @@read_only' 2> /dev/null) in '' | 0 | OFF) return 0 ;; esac
  echo 'The server is read-only. On the primary, this ends that: SET GLOBAL read_only = OFF'
  return 1
}
check_logins
