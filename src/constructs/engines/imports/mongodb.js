// Runs one STEP of mongodb.sh. It follows connect.js.

#include ../mongodb/attempt.js

const fs = require('fs');

// An archive has 4 bytes, a header, and a document for each collection. Its first fields are three strings:
// https://github.com/mongodb/mongo-tools/blob/master/common/archive/spec.md
function readPrelude() {
  const bytes = fs.readFileSync('/tmp/prelude');
  const entries = [];
  for (let at = 4 + bytes.readInt32LE(4); bytes.readInt32LE(at) !== -1; at += Math.max(5, bytes.readInt32LE(at))) {
    let field = at + 4;
    const nextString = () => {
      const value = bytes.indexOf(0, field) + 1;
      field = value + 4 + bytes.readInt32LE(value);
      return bytes.toString('utf8', value + 4, field - 1);
    };
    entries.push({ database: nextString(), collection: nextString(), metadata: nextString() });
  }
  return entries;
}

function list() {
  const names = new Set(readPrelude().map(({ database }) => database));
  for (const name of names) if (!/^(admin|config|local|restored|)$/.test(name)) print(name);
}

// Writes a dump without documents to the folder TRIAL, in which each collection has a number for its name. Prints both.
// A time series would need its buckets.
function writeTrial() {
  const { SOURCE, TRIAL } = process.env;
  for (const [number, { database, collection, metadata }] of readPrelude().entries()) {
    if (database !== SOURCE || /^(system\.|\$)/.test(collection) || !metadata) continue;
    if (JSON.parse(metadata).options?.timeseries) continue;
    const path = TRIAL + '/' + number;
    fs.writeFileSync(path + '.metadata.json', metadata);
    fs.writeFileSync(path + '.bson', '');
    print(number + ' ' + collection);
  }
}

function count() {
  const collections = admin.getSiblingDB(process.env.DATABASE).getCollectionInfos();
  print(collections.filter(({ name, type }) => type !== 'view' && !name.startsWith('system.')).length);
}

function abandon() {
  if (!restored.backup.findOne({ _id: 'attempt', pod })) return;
  deleteData();
  restored.dropDatabase();
}

const steps = { state: () => print(restoreState()), begin, deleteData, finish, list, writeTrial, count, abandon };
steps[STEP]();
