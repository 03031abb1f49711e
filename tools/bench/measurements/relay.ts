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

/** The milliseconds from the sending of a token to its arrival. */
interface Delays {
  readonly median: number;
  readonly p95: number;
}

export interface RelayFigures {
  readonly straight: Delays;
  readonly relayed: Delays;
}

function reportDelays(name: string, delaysMs: readonly number[]): Delays {
  const sorted = delaysMs.toSorted((a, b) => a - b);
  const [median, p95] = [quantile(sorted, 0.5), quantile(sorted, 0.95)];
  console.log(`${name.padEnd(10)} median ${median.toFixed(1)} ms, p95 ${p95.toFixed(1)} ms`);
  return { median, p95 };
}

export async function measureRelay(): Promise<RelayFigures> {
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
    const [straight, relayed]: [number[], number[]] = [[], []];
    for (let round = 0; round < ROUNDS; round += 1) {
      straight.push(...(await delaysMsAt(`http://${host}`)));
      relayed.push(...(await delaysMsAt(url)));
    }
    return {
      straight: reportDelays('straight', straight),
      relayed: reportDelays('relayed', relayed),
    };
  } finally {
    model.close().closeAllConnections();
    await server.dispose();
  }
}
