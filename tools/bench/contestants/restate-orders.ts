/** The order as a Restate workflow: with one step for all items, or with one for each. */
import { itemsOf, price, settle, ship, type Order } from './functions/orders.ts';
import { sdk, startRestate, type Steps } from './restate-server.ts';
import { listen } from './serve.ts';

async function run(steps: Steps, { order, savesItems }: { order: Order; savesItems: boolean }) {
  const items = itemsOf(order);
  const saved = savesItems
    ? await sdk.RestatePromise.all(items.map((item) => steps.run('price', () => price(item))))
    : undefined;
  const due = await steps.run('bill', () => settle(saved ?? items.map(price)));
  await steps.sleep(order.waitMs);
  // The answer is saved anyway, so the last step needs no entry of its own.
  return ship(due);
}

await startRestate(sdk.workflow({ name: 'orders', handlers: { run } }));
await listen();
