// PUT /orders/ID stores an order, and queues its receipt. GET /orders lists them, from a cache of one second.
const { createServer } = require('node:http');
const { Queue, Worker } = require('bullmq');
const Redis = require('ioredis');
const orders = require('./orders');

const log = (error) => console.error(error.message);
const redis = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: null }).on('error', log);
const receipts = new Queue('receipts', { connection: redis }).on('error', log);

async function addOrder(id) {
  await orders.add(id);
  await receipts.add('receipt', { id }, { attempts: 1000, backoff: 2000, removeOnComplete: true });
}

async function listOrders() {
  const cached = await redis.get('orders');
  if (cached) return cached;
  const text = JSON.stringify(await orders.list());
  await redis.set('orders', text, 'EX', 1);
  return text;
}

async function answer({ method, url }, response) {
  const [, id] = /^\/orders\/(\d+)$/.exec(url) ?? [];
  try {
    if (method === 'PUT' && id) await addOrder(Number(id));
    else if (method === 'GET' && url === '/orders') response.write(await listOrders());
    else response.statusCode = 404;
  } catch (error) {
    log(error);
    response.statusCode = 503;
  }
  response.end();
}

async function main() {
  // As process 1, Node ignores a signal that has no handler. Another worker takes over an unfinished job.
  process.on('SIGTERM', () => process.exit());
  await orders.open();
  const options = { connection: redis, concurrency: 4, maxStalledCount: 100 };
  new Worker('receipts', ({ data }) => orders.markReceipt(data.id), options).on('error', log);
  createServer(answer).listen(8080);
}

void main();
