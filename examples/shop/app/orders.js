const source = require('./data-source');

const repository = source.getRepository('orders');

module.exports = {
  async open() {
    await source.initialize();
    if (await source.showMigrations()) throw new Error('A migration of this release has not run.');
  },
  add: (id) => repository.insert({ id }),
  markReceipt: (id) => repository.update({ id }, { hasReceipt: true }),
  list: () => repository.find(),
};
