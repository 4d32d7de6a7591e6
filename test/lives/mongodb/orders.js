// The orders of examples/shop in MongoDB. Run as a program, it is the migration.
const { readdirSync } = require('node:fs');
const mongoose = require('mongoose');

const Order = mongoose.model('Order', new mongoose.Schema({ id: Number, hasReceipt: Boolean }));
const Migration = mongoose.model('Migration', new mongoose.Schema({ name: String }));
const latest = { name: readdirSync('migrations').at(-1) };
const connect = () => mongoose.connect(process.env.DATABASE_URL);

module.exports = {
  async open() {
    await connect();
    if (!(await Migration.exists(latest))) throw new Error('A migration of this release has not run.');
  },
  add: (id) => Order.create({ id, hasReceipt: false }),
  markReceipt: (id) => Order.updateOne({ id }, { hasReceipt: true }).exec(),
  list: () => Order.find().lean(),
};

async function migrate() {
  await connect();
  await Order.collection.createIndex({ id: 1 }, { unique: true });
  await Migration.updateOne(latest, latest, { upsert: true });
  await mongoose.disconnect();
}

if (require.main === module) void migrate();
