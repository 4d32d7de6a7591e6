// Validates each collection with its indexes, and prints how many there are.

const mongo = connect(process.env.ADDRESS).getMongo();
let collections = 0;
let documents = 0;
for (const database of mongo.getDBNames().filter(name => !/^(admin|config|local|restored)$/.test(name))) {
  for (const { name } of mongo.getDB(database).getCollectionInfos({ type: 'collection' })) {
    const { valid, errors, nrecords } = mongo.getDB(database).runCommand({ validate: name });
    if (!valid) throw new Error(database + '.' + name + ' is not valid: ' + errors.join(' '));
    collections++;
    documents += Number(nrecords);
  }
}
print(collections + ' collections with ' + documents + ' documents');
