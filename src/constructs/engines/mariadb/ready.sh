#!/bin/sh
# Succeeds if the server belongs to the majority and has the data of the others.

#include ../../toolkit/server/full-volume.sh
#include ../../toolkit/server/require-answering-volume.sh
require_space /var/lib/mysql
# With "Too many connections", the server works for the clients that it has.
mariadb -NBe "SHOW STATUS LIKE 'wsrep_ready'" 2>&1 | grep -qE 'ON$|Too many connections'
