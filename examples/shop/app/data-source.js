const { DataSource, EntitySchema } = require('typeorm');

const Order = new EntitySchema({
  name: 'orders',
  columns: { id: { type: 'int', primary: true }, hasReceipt: { type: 'boolean', default: false } },
});

module.exports = new DataSource({
  type: 'postgres',
  url: process.env.DATABASE_URL,
  // node-postgres takes no time limits from the URL, and would wait for a deleted pod.
  extra: { connectionTimeoutMillis: 5000, query_timeout: 30_000 },
  entities: [Order],
  migrations: ['migrations/*.js'],
});
