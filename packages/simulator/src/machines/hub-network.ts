/**
 * The network inside one machine. As in production, the server takes every message that is not for one of the
 * machine's workers, and decides on arrival whether one of its roles gets it or another machine.
 */
import type { Address, RoleMessage, Transport } from '@stormglass/runtime';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import { SimNetwork } from '../world/sim-network.ts';

export interface Hub {
  readonly lifetime: SimLifetime;
  readonly isOnWorker: (to: Address) => boolean;
  readonly receive: (to: Address, message: RoleMessage) => void;
}

export class HubNetwork extends SimNetwork {
  readonly #hub: Hub;
  readonly #known = new Set<Address>();
  /** As the links of production are, unless the scenario loses or reorders single messages. */
  readonly #isLossless: boolean;

  constructor(hub: Hub, options: ConstructorParameters<typeof SimNetwork>[0]) {
    super(options);
    this.#hub = hub;
    const { lossShare = 0, reorderShare = 0 } = options.network;
    this.#isLossless = lossShare + reorderShare === 0;
  }

  override transportOf(from: Address, lifetime: SimLifetime): Transport {
    const { send } = super.transportOf(from, lifetime);
    return {
      isLossless: this.#isLossless,
      send: (to, message) => {
        if (!this.#known.has(to)) this.#meet(to);
        send(to, message);
      },
    };
  }

  #meet(address: Address): void {
    const { lifetime, isOnWorker, receive } = this.#hub;
    this.#known.add(address);
    if (isOnWorker(address)) return;
    const role = { address, receive: (message: RoleMessage) => receive(address, message) };
    this.attach({ ...role, close: () => undefined }, lifetime);
  }
}
