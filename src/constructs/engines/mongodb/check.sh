#!/bin/bash
# Tries each declared login, as an application would.
#
# Variables: NAME (of the replica set), HOST, CERTIFICATES (empty without encryption).

#include address.sh
#include ../shared/check-logins.sh
log_in() {
  LOGIN=$user PASSWORD=$password DATABASE=$database timeout 60 mongosh --quiet --nodb --eval '
    const { ADDRESS, LOGIN, PASSWORD, DATABASE } = process.env;
    connect(ADDRESS + "&serverSelectionTimeoutMS=10000", LOGIN, PASSWORD).getSiblingDB(DATABASE).stats()'
}
check_logins
