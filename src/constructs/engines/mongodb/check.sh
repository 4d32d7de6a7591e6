#!/bin/bash
# Tries each declared login, as an application would.
#
# Variables: NAME (of the replica set), HOST, CERTIFICATES (empty without encryption).

#include ../../toolkit/logins/check-logins.sh
log_in() {
  #include address.sh
  LOGIN=$user PASSWORD=$password DATABASE=$database timeout 60 mongosh --quiet --nodb --eval '
    const { ADDRESS, LOGIN, PASSWORD, DATABASE } = process.env;
    const admin = connect(ADDRESS + "&serverSelectionTimeoutMS=10000", LOGIN, PASSWORD);
    const { authInfo } = admin.runCommand({ connectionStatus: 1, showPrivileges: true });
    const mayEnter = authInfo.authenticatedUserPrivileges.some(({ resource }) => [DATABASE, ""].includes(resource.db));
    if (!mayEnter) throw new Error("The user has no privilege in this database.")'
}
check_logins
