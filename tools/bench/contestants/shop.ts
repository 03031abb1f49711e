/** The shop's modules in one Node process, on a `cloud` in memory: no isolation, no disk and no trace. */
import { importSource } from '../harness/packages.ts';
import { SHOP_MODULES } from './functions/shop.ts';
import { addJsonRoute, listen } from './serve.ts';

const load = (name: keyof typeof SHOP_MODULES) =>
  importSource<(...args: unknown[]) => unknown>(SHOP_MODULES[name]);

const [charge, settle] = [await load('charge'), await load('settle')];
const values = new Map<string, unknown>();
const pay = async (id: string): Promise<unknown> => settle(await charge(id), cloud);
const cloud = {
  get: (keys: readonly string[]) => keys.map((key) => values.get(key)),
  put: (key: string, value: unknown) => values.set(key, value),
  update: (key: string, change: (value: unknown) => unknown) =>
    values.set(key, change(values.get(key))),
  start: (_flow: string, { id }: { id: string }): void => void pay(id),
};

for (const name of ['restock', 'order', 'audit'] as const) {
  const run = await load(name);
  addJsonRoute<object>({
    path: `/api/v1/functions/${name}/invocations`,
    handle: (args) => run(...Object.values(args), cloud),
  });
}
await listen();
