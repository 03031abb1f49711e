// A made-up gift service. It prints each card once, however often its request is repeated.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const sent = new Set();

createServer((request, response) => {
  void text(request).then((card) => {
    const key = request.headers['idempotency-key'];
    if (!sent.has(key)) console.log(card);
    sent.add(key);
    response.end('{}');
  });
}).listen(4810, '127.0.0.1');
