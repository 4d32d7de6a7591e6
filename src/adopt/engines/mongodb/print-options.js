// Prints the options of the running server that decide whether another one can read its data.
const { storage = {}, replication = {}, security = {} } = db.adminCommand({ getCmdLineOpts: 1 }).parsed;
const { directoryForIndexes } = (storage.wiredTiger || {}).engineConfig || {};
print(JSON.stringify([storage.dbPath, !!storage.directoryPerDB, !!directoryForIndexes,
  replication.replSetName || replication.replSet, security.authorization === "enabled" || !!security.keyFile]));
