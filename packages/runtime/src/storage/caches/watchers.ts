/**
 * Notifies gateways when keys that they read for a watch have changed (docs/internals/protocol.md#watches).
 * Each read subscribes to a single notice. Unlike a cache, a gateway serves no reads to runs, so stability
 * and the roll call ignore it.
 */
import { copyOfText, type Key } from '@stormglass/core';
import { WATCH_LEASE_MS } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import type { MessageOf } from '../../protocol/role-message.ts';

interface Watcher {
  /** The lease id. It is random, so that it differs from the ids of earlier leases and terms. */
  readonly lease: number;
  /** How many notices that list keys have been sent so far. */
  serial: number;
  renewedUs: number;
  readonly keys: Set<Key>;
}

export class Watchers {
  readonly #address: Address;
  readonly #ports: Ports;
  readonly #watchers = new Map<Address, Watcher>();
  /** Checked before {@link onChanged}, so that a write without watchers costs no call. */
  hasAny = false;

  constructor(address: Address, ports: Ports) {
    this.#address = address;
    this.#ports = ports;
  }

  /**
   * Subscribes the gateway to the key. Call this before the key is read, so that no change is missed in
   * between.
   */
  add(gateway: Address, key: Key): void {
    this.#renew(gateway).keys.add(copyOfText(key));
  }

  /**
   * Renews a gateway's lease. Dropped keys get a notice too, because the request may be a late duplicate, and
   * the gateway may be watching those keys again.
   */
  onRenew({ from, dropped }: MessageOf<'storage.renew-watch'>): void {
    const watcher = this.#renew(from);
    for (const key of dropped) watcher.keys.delete(key);
    this.#notify(from, watcher, dropped);
  }

  onChanged(changes: readonly { readonly key: Key }[]): void {
    const expiredUs = this.#ports.clock.nowUs() - WATCH_LEASE_MS * 1_000;
    for (const [gateway, watcher] of this.#watchers) {
      if (watcher.renewedUs < expiredUs) this.#watchers.delete(gateway);
      else {
        const keys = changes.map(({ key }) => key).filter((key) => watcher.keys.delete(key));
        if (keys.length > 0) this.#notify(gateway, watcher, keys);
      }
    }
    this.hasAny = this.#watchers.size > 0;
  }

  #renew(gateway: Address): Watcher {
    const { clock, random } = this.#ports;
    const watcher = this.#watchers.get(gateway) ?? {
      lease: Math.floor(random.next() * Number.MAX_SAFE_INTEGER),
      serial: 0,
      renewedUs: 0,
      keys: new Set<Key>(),
    };
    watcher.renewedUs = clock.nowUs();
    this.#watchers.set(gateway, watcher);
    this.hasAny = true;
    return watcher;
  }

  #notify(gateway: Address, watcher: Watcher, keys: readonly Key[]): void {
    if (keys.length > 0) watcher.serial += 1;
    const { lease, serial } = watcher;
    const from = this.#address;
    this.#ports.transport.send(gateway, { type: 'watch-notice', from, lease, serial, keys });
  }
}
