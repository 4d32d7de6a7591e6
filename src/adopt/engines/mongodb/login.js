// Logs in, in mongosh and in the older mongo. The password is a variable, so that it is in no list of processes.
const variable = key => typeof process === "undefined" ? _getEnv(key) : process.env[key];
if (variable("ADMINISTRATOR")) db.getSiblingDB("admin").auth(variable("ADMINISTRATOR"), variable("PASSWORD"));
db.getMongo().setReadPref("primaryPreferred");
