import { DrillSubject } from './subject';
import { MONGODB } from '../engines/mongodb/target';

const PRIMARY = 'mongodb://$HOST/shop?replicaSet=$DATABASE&authSource=admin';
const mongosh = (address: string, user: string, password: string) => (code: string) =>
  `HOME=/tmp mongosh --quiet "${address}" -u "${user}" -p "${password}" --eval '${code}'`;
const asClient = mongosh('$MONGODB_URI', '$MONGODB_USER', '$MONGODB_PASSWORD');
const asRoot = mongosh(PRIMARY, 'root', '$PASSWORD');

export const MONGODB_DRILL: DrillSubject = {
  target: MONGODB,
  client: {
    migrate: asClient('void db.orders.createIndex({ item: 1 }, { unique: true })'),
    write: asClient('db.orders.insertOne({ _id: db.orders.countDocuments() + 1 }).insertedId'),
    count: asClient('db.orders.countDocuments()'),
  },
  server: {
    age: asRoot(`
      db.orders.insertMany(Array.from({ length: 1000 }, (_, index) => ({ _id: index + 1, item: "ü€😀" + (index + 1) })));
      db.createCollection("checked", { validator: { price: { $gt: 0 } } });
      db.createView("few", "orders", [{ $limit: 5 }]);
      const privileges = [{ resource: { db: "shop", collection: "few" }, actions: ["find"] }];
      db.createRole({ role: "reading", privileges, roles: [] });
      db.createUser({ user: "clerk", pwd: "secret", roles: ["reading"] })`),
    describe: asRoot(`
      const admin = db.getSiblingDB("admin");
      const all = (collection) => collection.find().sort({ _id: 1 }).toArray();
      const users = all(admin.system.users).map(({ _id, roles }) => [_id, roles.map(({ role }) => role).sort()]);
      const options = db.getCollectionInfos().map(({ name, options }) => [name, options]).sort();
      const clerk = connect("mongodb://127.0.0.1/shop?readPreference=nearest", "clerk", "secret").few.countDocuments();
      JSON.stringify([all(db.orders), db.orders.getIndexes(), options, users, all(admin.system.roles), clerk], null, 1)`),
    dropWrites: asRoot(
      'for (const name of ["disasters", "disasters_bulk", "registers"]) db.getCollection(name).drop()',
    ),
    // mongorestore adds the roles after the users.
    awaitPart: asRoot('while (!db.getRole("reading")) sleep(50)'),
    logIn: mongosh(PRIMARY, 'auditor', 'secret')('1'),
  },
  described: ['ü€😀1000', 'shop.clerk', 'shop.reading', '"unique": true', 'validator'],
  verified: '3 collections with 1001 documents',
};
