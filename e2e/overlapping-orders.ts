/** Makes the orders of a class overlap by events, where the shop itself counts on time. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, type Page } from '@playwright/test';
import { callAs } from './room-fixture.ts';

/** Sends each page's PUT in one packet, so that the server reads all of them at the same moment. */
export async function putTogether(
  port: number,
  path: string,
  pages: readonly Page[],
): Promise<void> {
  const requests = pages.map(async (page) => {
    const { host, origin } = new URL(page.url());
    const cookies = await page.context().cookies();
    return [
      `PUT ${path} HTTP/1.1`,
      `host: ${host}`,
      `origin: ${origin}`,
      `cookie: ${cookies.map(({ name, value }) => `${name}=${value}`).join('; ')}`,
      `connection: ${page === pages.at(-1) ? 'close' : 'keep-alive'}`,
      'content-type: application/json',
      'content-length: 2',
      '',
      '{}',
    ].join('\r\n');
  });
  const packet = (await Promise.all(requests)).join('');
  const socket = connect(port, '127.0.0.1');
  socket.write(packet);
  const statuses = (await text(socket)).match(/HTTP\/1\.1 \d+/gu);
  expect(statuses).toEqual(pages.map(() => 'HTTP/1.1 200'));
}

/**
 * Installs the shop in the class space, with a payment service in place of its wait. An order pays after it
 * has read the stock and before it commits, so orders that are held there together overlap.
 */
export async function startPayments(eva: Page) {
  const held: ServerResponse[] = [];
  let awaited = 1;
  const service = createServer((_request, response) => {
    if (held.push(response) < awaited) return;
    awaited = 1;
    for (const one of held.splice(0)) one.end();
  });
  await once(service.listen(0, '127.0.0.1').unref(), 'listening');
  const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;

  const call = <T>(method: string, path: string, body?: object) =>
    callAs<T>(eva, method, `/spaces/class/${path}`, body);
  await call('PUT', 'outbound-hosts', { hosts: [host] });
  await call('POST', 'examples/shop/install', {});
  const { source } = await call<{ source: string }>('GET', 'functions/chargeCard');
  const paying = source.replace(/cloud\.sleep\(\d+\)/u, `fetch('http://${host}/')`);
  expect(paying).not.toBe(source);
  await call('PUT', 'functions/chargeCard', { source: paying });
  // A run in this space has two seconds, which the cold starts may use up. An order of a pot takes them on
  // itself, however it ends, and leaves the tea alone.
  await Promise.allSettled([
    call('POST', 'dags/shop/invocations', { arguments: { order: { number: 5 } } }),
  ]);
  return {
    holdUntilThereAre: (orders: number) => void (awaited = orders),
    [Symbol.dispose]: () => service.close().closeAllConnections(),
  };
}
