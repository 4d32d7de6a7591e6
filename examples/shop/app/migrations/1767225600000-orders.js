const { Table } = require('typeorm');

module.exports = class Orders1767225600000 {
  up(runner) {
    const columns = [
      { name: 'id', type: 'int', isPrimary: true },
      { name: 'hasReceipt', type: 'boolean', default: false },
    ];
    return runner.createTable(new Table({ name: 'orders', columns }));
  }

  down(runner) {
    return runner.dropTable('orders');
  }
};
