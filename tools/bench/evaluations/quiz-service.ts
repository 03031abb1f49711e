/** The deployment of `examples/quiz`, and the gift service that pays its prizes. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { createClient, putOutboundHosts, putSecret, unwrap } from '@stormglass/client';
import { freePort } from '../../../packages/node/src/free-port.ts';

const ROOT = join(import.meta.dirname, '../../..');

export interface Card {
  readonly room: string;
  readonly cents: number;
}

export interface GiftService {
  readonly host: string;
  /** The cards that were paid, by the idempotency key of their request. */
  readonly cards: ReadonlyMap<string, Card>;
  readonly close: () => void;
}

export async function startGiftService(): Promise<GiftService> {
  const cards = new Map<string, Card>();
  const server = createServer((request, response) => {
    text(request).then(
      (body) => {
        cards.set(String(request.headers['idempotency-key']), JSON.parse(body));
        response.end('{}');
      },
      () => response.destroy(),
    );
  });
  const port = await freePort();
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return { host: `127.0.0.1:${port}`, cards, close: () => server.close().closeAllConnections() };
}

/** Deploys the example with the real command. Resolves to the address of its endpoints. */
export async function deployQuiz(url: string, { host }: GiftService): Promise<string> {
  const client = createClient({ url });
  await unwrap(putOutboundHosts(client, [host]));
  await unwrap(putSecret(client, 'COOKIE_KEY', { value: 'made-up-cookie-key', hosts: [] }));
  await unwrap(putSecret(client, 'GIFT_KEY', { value: 'made-up-gift-key', hosts: [host] }));
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-quiz-'));
  try {
    await cp(join(ROOT, 'examples/quiz'), folder, { recursive: true });
    const settings = join(folder, 'stormglass.json');
    await writeFile(settings, (await readFile(settings, 'utf8')).replace('127.0.0.1:4810', host));
    const command = [join(ROOT, 'tools/launch/package/stormglass.mjs'), 'deploy', folder];
    const { stdout } = await promisify(execFile)(process.execPath, [...command, '--url', url]);
    const endpoints = /http:\/\/[^/]+/u.exec(stdout)?.[0];
    if (endpoints === undefined) throw new Error(`The deploy named no endpoint: ${stdout}`);
    return endpoints;
  } finally {
    await rm(folder, { recursive: true });
  }
}
