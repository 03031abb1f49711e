/**
 * How much later a model's token reaches a caller through a function than straight from the model.
 */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { triggerDetail } from '@stormglass/contract';
import { startStormglass } from '../harness/servers.ts';
import { quantile } from '../harness/measure.ts';

const TOKENS = 40;
const TOKEN_MS = 20;
const ROUNDS = 5;

/** Each token is the time at which it was sent. */
async function sendTokens(response: ServerResponse): Promise<void> {
  response.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
  for (let token = 0; token < TOKENS; token += 1) {
    await delay(TOKEN_MS);
    response.write(`data: ${performance.now()}\n\n`);
  }
  response.end();
}

async function delaysMsAt(url: string): Promise<number[]> {
  const { body } = await fetch(url);
  const delaysMs: number[] = [];
  for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? [])
    for (const [sentMs] of text.matchAll(/[\d.]+/gu))
      delaysMs.push(performance.now() - Number(sentMs));
  if (delaysMs.length !== TOKENS) throw new Error(`${url} gave ${delaysMs.length} tokens.`);
  return delaysMs;
}

export async function measureRelay(): Promise<void> {
  const model = createServer((_request, response) => void sendTokens(response));
  await once(model.listen(0, '127.0.0.1'), 'listening');
  const address = model.address();
  const host = `127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  const server = await startStormglass();
  const put = async (path: string, body: object): Promise<unknown> => {
    const headers = { 'content-type': 'application/json' };
    const init = { method: 'PUT', headers, body: JSON.stringify(body) };
    const answer = await fetch(`${server.url}/api/v1/${path}`, init);
    if (!answer.ok) throw new Error(await answer.text());
    return answer.json();
  };
  try {
    await put('outbound-hosts', { hosts: [host] });
    // With a secret, the server searches each chunk.
    await put('secrets/KEY', { value: 'sk-0123456789abcdefghij', hosts: [host] });
    const source = `export default (cloud) =>
      fetch('http://${host}', { method: 'POST', headers: { authorization: cloud.secret('KEY') } })`;
    await put('functions/relay', { source });
    const http = { method: 'GET', path: '/relay', auth: 'none', stream: true };
    const { url = '' } = triggerDetail.parse(
      await put('triggers/relay', { function: 'relay', http }),
    );
    await delaysMsAt(url);
    const ways = [
      { name: 'straight', url: `http://${host}`, delaysMs: new Array<number>() },
      { name: 'relayed', url, delaysMs: new Array<number>() },
    ];
    for (let round = 0; round < ROUNDS; round += 1)
      for (const way of ways) way.delaysMs.push(...(await delaysMsAt(way.url)));
    for (const { name, delaysMs } of ways) {
      const sorted = delaysMs.toSorted((a, b) => a - b);
      const [median, p95] = [0.5, 0.95].map((share) => quantile(sorted, share).toFixed(1));
      console.log(`${name.padEnd(10)} median ${median} ms, p95 ${p95} ms`);
    }
  } finally {
    model.close().closeAllConnections();
    await server.dispose();
  }
}
