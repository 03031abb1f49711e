// The simulated disk and network under the contracts that every Store and Transport keeps. The
// tests of a contract wait for real promises, so virtual time runs by itself here, one burst after
// each call.
import { type Store } from '@stormglass/runtime';
import { describeStoreContract, describeTransportContract } from '@stormglass/runtime/testkit';
import { EventQueue } from './event-queue.ts';
import { FaultCounter } from './fault-counter.ts';
import { seededRandom } from './seeded-random.ts';
import { SimLifetime } from './sim-lifetime.ts';
import { SimNetwork } from './sim-network.ts';
import { SimDisk, SimStore } from './sim-store.ts';
import { StrictLinks } from './strict-links.ts';

function selfRunningQueue(): { readonly queue: EventQueue; readonly run: () => void } {
  const queue = new EventQueue();
  const run = (): void => {
    setImmediate(() => {
      while (queue.runNext());
    });
  };
  return { queue, run };
}

describeStoreContract('simulated disk', async () => {
  const { queue, run } = selfRunningQueue();
  const store = new SimStore({
    queue,
    random: seededRandom('contract'),
    lifetime: new SimLifetime('s1'),
    disk: new SimDisk(),
    delayUs: { min: 10, max: 1_000 },
  });
  const running = <T>(promise: Promise<T>): Promise<T> => {
    run();
    return promise;
  };
  const contracted: Store = {
    load: (key) => running(store.load(key)),
    save: (entries, removed) => running(store.save(entries, removed)),
    remove: (keys) => running(store.remove(keys)),
    scan: (range) => running(store.scan(range)),
    count: (prefix) => running(store.count(prefix)),
    bytes: () => store.bytes(),
    close: () => store.close(),
  };
  return { store: contracted, dispose: () => store.close() };
});

for (const isLocalInline of [true, false]) {
  const manner = isLocalInline ? 'calls inside a machine' : 'turns inside a machine';
  describeTransportContract(`simulated network, ${manner}`, async () => {
    const { queue, run } = selfRunningQueue();
    const network = new SimNetwork({
      queue,
      random: seededRandom('contract'),
      network: {
        delayUs: { min: 10, max: 1_000 },
        slowShare: 0.1,
        slowUs: { min: 1_000, max: 5_000 },
        isLocalInline,
        duplicateShare: 0,
      },
      codec: new StrictLinks(),
      faults: new FaultCounter(),
      beforeDelivery: () => undefined,
    });
    const endpoint = (machine: string) => {
      const lifetime = new SimLifetime(machine);
      const transport = network.transportOf(`process/${machine}`, lifetime);
      return {
        transport: {
          send: (...[to, message]: Parameters<typeof transport.send>): void => {
            transport.send(to, message);
            run();
          },
        },
        add: (role: Parameters<typeof network.attach>[0]) => network.attach(role, lifetime),
      };
    };
    return { a: endpoint('a'), b: endpoint('b'), dispose: async () => undefined };
  });
}
