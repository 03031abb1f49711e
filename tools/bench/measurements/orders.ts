/**
 * `npm run bench -- orders`: a shop takes 200 orders at the same time. Each updates the same two keys, and
 * starts a flow that pays through the package `stripe`, at a mock on loopback. One Node process runs the same
 * modules.
 *
 *     npm run bench -- orders --bursts 6        the bursts after the first; default 3
 *     npm run bench -- orders --against DIR     also on the server of another checkout; may be repeated
 */
import { resolve } from 'node:path';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { putOutboundHosts, unwrap } from '@stormglass/client';
import { ITEMS, ORDER_CENTS, PAY_DAG, SHOP_MODULES } from '../contestants/functions/shop.ts';
import { ApiClient } from '../harness/api-client.ts';
import { type ChildServer, waitUntil } from '../harness/child-server.ts';
import { quantile } from '../harness/measure.ts';
import { startWithPackages } from '../harness/packages.ts';
import { cpuNs } from '../harness/process-usage.ts';
import { contestants, startContestant } from '../harness/servers.ts';
import { untilTaken } from '../harness/until-taken.ts';
import { MockPayments, PAYMENT_MS } from './orders-payments.ts';

const ORDERS = 200;
const WARM_BURSTS = 3;
const PAID_MS_MAX = 120_000;

interface Burst {
  /** The times from the first request until the last answer, and until the last payment. */
  readonly answeredSeconds: number;
  readonly paidSeconds: number;
  /** The CPU time of all the server's processes. */
  readonly cpuSeconds: number;
}

interface ShopFigures {
  readonly first: Burst;
  /** The medians of the later bursts. */
  readonly warm: Burst;
}

export interface OrdersFigures {
  readonly orders: number;
  readonly paymentMs: number;
  readonly own: ShopFigures;
  readonly node: ShopFigures;
}

interface Shop {
  readonly name: string;
  readonly server: ChildServer;
  readonly api: ApiClient;
  readonly bursts: Burst[];
}

const shopOf = (name: string, server: ChildServer): Shop => ({
  name,
  server,
  api: new ApiClient(server.url),
  bursts: [],
});

async function openStormglass(name: string, port: number, checkout?: string): Promise<Shop> {
  const shop = shopOf(name, await startWithPackages('stripe', checkout));
  await unwrap(putOutboundHosts(shop.api.client, [`127.0.0.1:${port}`]));
  for (const [module, source] of Object.entries(SHOP_MODULES))
    await shop.api.putFunction(module, source, { env: { PAYMENTS_PORT: String(port) } });
  await shop.api.putDag('pay', PAY_DAG);
  return shop;
}

/** A process that ends meanwhile counts as far as it was seen. Returns a function that reads the seconds. */
function meterCpu(server: ChildServer): () => number {
  const before = new Map(server.processes().map((pid) => [pid, cpuNs(pid)]));
  const usedNs = new Map<number, number>();
  return () => {
    for (const pid of server.processes())
      usedNs.set(pid, Math.max(usedNs.get(pid) ?? 0, cpuNs(pid) - (before.get(pid) ?? 0)));
    return usedNs.values().reduce((sum, ns) => sum + ns, 0) / 1e9;
  };
}

/** Throws unless each order was charged once and has its payment, and the stock is used up. */
async function checkLedger(
  { api }: Shop,
  payments: MockPayments,
  ids: readonly string[],
): Promise<void> {
  const orders = ids.map((id) => {
    const [payment, ...more] = payments.of(id);
    if (payment?.cents !== ORDER_CENTS || more.length > 0)
      throw new Error(`The order ${id} has the payments ${JSON.stringify(payments.of(id))}.`);
    return { items: ITEMS, status: 'paid', payment: payment.id };
  });
  const keys = [...ITEMS.map((item) => `stock/${item}`), ...ids.map((id) => `orders/${id}`)];
  const expected = [...ITEMS.map(() => 0), ...orders];
  await waitUntil('every order has its payment, and no stock is left', PAID_MS_MAX, async () =>
    isDeepStrictEqual((await api.invokeFunction('audit', { keys })).result, expected),
  );
}

async function takeBurst(shop: Shop, payments: MockPayments): Promise<Burst> {
  const { api, server, bursts } = shop;
  const ids = Array.from({ length: ORDERS }, (_, at) => `${server.port}-${bursts.length}-${at}`);
  await api.invokeFunction('restock', { count: ORDERS });
  const readCpu = meterCpu(server);
  const startMs = performance.now();
  await Promise.all(
    ids.map((id) =>
      untilTaken(() =>
        api.invokeFunction('order', { id, items: ITEMS }, { timeoutMs: PAID_MS_MAX }),
      ),
    ),
  );
  const answeredSeconds = (performance.now() - startMs) / 1_000;
  readCpu();
  await waitUntil('every order is paid', PAID_MS_MAX, () =>
    ids.every((id) => payments.of(id).length > 0),
  );
  const paidSeconds = (performance.now() - startMs) / 1_000;
  await checkLedger(shop, payments, ids);
  return { answeredSeconds, paidSeconds, cpuSeconds: readCpu() };
}

function figuresOf({ bursts }: Shop): ShopFigures {
  const medianOf = (some: readonly Burst[]): Burst => {
    const of = (field: keyof Burst): number =>
      quantile(
        some.map((burst) => burst[field]).toSorted((a, b) => a - b),
        0.5,
      );
    return {
      answeredSeconds: of('answeredSeconds'),
      paidSeconds: of('paidSeconds'),
      cpuSeconds: of('cpuSeconds'),
    };
  };
  return { first: medianOf(bursts.slice(0, 1)), warm: medianOf(bursts.slice(1)) };
}

const row = (name: string, cells: readonly string[]): void =>
  console.log(name.padEnd(44) + cells.map((cell) => cell.padStart(10)).join(''));

const printBurst = (name: string, { answeredSeconds, paidSeconds, cpuSeconds }: Burst): void =>
  row(
    name,
    [answeredSeconds, paidSeconds, cpuSeconds].map((seconds) => seconds.toFixed(2)),
  );

export async function measureOrders(args: readonly string[] = []): Promise<OrdersFigures> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      bursts: { type: 'string', default: String(WARM_BURSTS) },
      against: { type: 'string', multiple: true, default: [] },
    },
  });
  const payments = await MockPayments.start();
  const { port } = payments;
  const shops: Shop[] = [];
  try {
    const own = await openStormglass('Stormglass', port);
    const env = { PAYMENTS_PORT: String(port) };
    const node = shopOf(contestants.shop, await startContestant('shop', env));
    shops.push(own, node);
    for (const folder of values.against)
      shops.push(await openStormglass(folder, port, resolve(folder)));
    row(`${ORDERS} concurrent orders, in seconds`, ['answered', 'paid', 'CPU']);
    for (let number = 0; number <= Number(values.bursts); number += 1) {
      for (const shop of shops) {
        const burst = await takeBurst(shop, payments);
        shop.bursts.push(burst);
        printBurst(`${shop.name}, ${number === 0 ? 'first' : `burst ${number + 1}`}`, burst);
      }
    }
    for (const shop of shops) printBurst(`${shop.name}, warm (median)`, figuresOf(shop).warm);
    return { orders: ORDERS, paymentMs: PAYMENT_MS, own: figuresOf(own), node: figuresOf(node) };
  } finally {
    payments.close();
    for (const { api, server } of shops) await api.close().then(() => server.dispose());
  }
}
