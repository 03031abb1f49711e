/** The order as a Restate workflow: with a step for the sum alone, for the list too, or for each item. */
import { itemsOf, price, settle, ship, type Order, type Saves } from './functions/orders.ts';
import { sdk, startRestate, type Steps } from './restate-server.ts';
import { listen } from './serve.ts';

async function run(steps: Steps, { order, saves }: { order: Order; saves: Saves }) {
  const items = itemsOf(order);
  let saved: readonly number[] | undefined;
  if (saves === 'list') saved = await steps.run('prices', () => items.map(price));
  if (saves === 'items')
    saved = await sdk.RestatePromise.all(
      items.map((item) => steps.run('price', () => price(item))),
    );
  const due = await steps.run('bill', () => settle(saved ?? items.map(price)));
  await steps.sleep(order.waitMs);
  // The answer is saved anyway, so the last step needs no entry of its own.
  return ship(due);
}

await startRestate(sdk.workflow({ name: 'orders', handlers: { run } }));
await listen();
