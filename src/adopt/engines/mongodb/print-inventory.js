// Prints the collections, indexes and users. A collection that is created anew gets another UUID.
const { databases } = db.adminCommand({ listDatabases: 1, nameOnly: true });
for (const { name } of databases.filter(each => !/^(local|config)$/.test(each.name))) {
  const database = db.getSiblingDB(name);
  for (const each of database.getCollectionInfos({ name: { $not: /^system\./ } })) {
    const indexes = each.type === "collection"
      ? database.getCollection(each.name).getIndexes().map(index => index.name).sort() : [];
    print(each.type + " " + name + "." + each.name + " " + (each.info.uuid || "") + " " + indexes);
  }
}
db.adminCommand({ usersInfo: { forAllDBs: true } }).users
  .forEach(each => print("user " + each._id + " " + each.roles.map(role => role.db + "." + role.role).sort()));
