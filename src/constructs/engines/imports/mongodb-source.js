// Prints the size of the database SOURCE in MiB, and then each collection that the user may not read.
//
// Variables: SOURCE, SOURCE_URL without a login, SOURCE_USER, SOURCE_PASSWORD.

const { SOURCE, SOURCE_PASSWORD, SOURCE_URL, SOURCE_USER } = process.env;
const login = SOURCE_USER && encodeURIComponent(SOURCE_USER) + ':' + encodeURIComponent(SOURCE_PASSWORD) + '@';
const source = connect(SOURCE_URL.replace('://', '://' + login)).getSiblingDB(SOURCE);

function isDenied(command) {
  try {
    source.runCommand(command);
    return false;
  } catch (error) {
    return error.codeName === 'Unauthorized';
  }
}

const { storageSize = 0, indexSize = 0 } = isDenied({ dbStats: 1 }) ? {} : source.stats();
print(Math.floor((Number(storageSize) + Number(indexSize)) / 2 ** 20));
for (const { name } of source.getCollectionInfos({ type: 'collection' })) {
  if (name.startsWith('system.')) continue;
  if (isDenied({ find: name, limit: 1 }) || isDenied({ listIndexes: name })) print(name);
}
