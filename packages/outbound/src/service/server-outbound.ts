/**
 * The `Outbound` port over the hosts and secrets of the server's spaces.
 */
import type { Server } from 'node:http';
import type { SpaceId } from '@stormglass/core';
import type { Outbound, OutboundResult } from '@stormglass/runtime';
import { FetchError } from '../base/fetch-error.ts';
import { hmacOf } from '../secrets/hmac.ts';
import { isHarmlessAmong } from '../base/host-pattern.ts';
import type { OutboundHosts } from './outbound-hosts.ts';
import type { ProxySettings } from '../network/proxies.ts';
import { type Secrets, stampOf, valueOfSecret } from '../secrets/secrets.ts';
import type { Sender } from '../network/sender.ts';

export interface OutboundSettings {
  /** The space may call the hosts of all these lists. */
  readonly hosts: readonly OutboundHosts[];
  readonly secrets: Secrets;
}

export interface OutboundDependencies {
  readonly proxies: ProxySettings | undefined;
  /** The server of the API, which no function may call. */
  readonly server: Pick<Server, 'address'>;
  /** `undefined` if the space is gone. */
  readonly settingsOf: (space: SpaceId) => Promise<OutboundSettings | undefined>;
  /** The space's lists of hosts, as far as they are loaded. */
  readonly hostsOf: (space: SpaceId) => readonly OutboundHosts[];
  readonly onBug: (error: unknown) => void;
}

/** The sender never rejects, so what fails here has not reached it. */
const failed = (message: string) =>
  ({ ok: false, code: 'fetch-failed', message, delivery: 'not-sent' }) as const;

export class ServerOutbound implements Outbound {
  readonly #deps: OutboundDependencies;
  /** Loaded with the first request, since its libraries would slow every start. */
  #sender: Promise<Sender> | undefined;
  /** Remembered, because a server that drains has no address and still answers on open connections. */
  #ownPort: number | undefined;

  constructor(deps: OutboundDependencies) {
    this.#deps = deps;
    this.#findOwnPort();
  }

  readonly send: Outbound['send'] = (space, request, limits) =>
    this.#withSettings(space, async (settings) => {
      this.#sender ??= import('../network/sender.ts').then(
        (module) =>
          new module.Sender({ ownPort: () => this.#findOwnPort(), proxies: this.#deps.proxies }),
      );
      const sender = await this.#sender;
      const permissions = {
        hosts: settings.hosts.flatMap((list) => list.all()),
        secrets: settings.secrets.opened(true),
        placeholderOf: settings.secrets.placeholderOf,
      };
      return sender.send(request, permissions, limits);
    });

  readonly isHarmless = (space: SpaceId, host: string): boolean => {
    const lists = this.#deps.hostsOf(space);
    const harmless = lists.flatMap((list) => list.harmless());
    const entries = lists.flatMap((list) => list.all());
    return isHarmlessAmong(entries, harmless, host);
  };

  readonly hmac: Outbound['hmac'] = (space, request) =>
    this.#withSettings(space, async ({ secrets }) => {
      const opened = secrets.opened(true);
      const valueOf = (name: string): string => valueOfSecret(opened, name);
      const hex = hmacOf(request, valueOf, secrets.placeholderOf);
      return { ok: true, value: { hex, secretsStamp: stampOf(opened) } };
    });

  async close(): Promise<void> {
    await (await this.#sender)?.close();
  }

  #findOwnPort(): number | undefined {
    const address = this.#deps.server.address();
    if (typeof address === 'object' && address !== null) this.#ownPort = address.port;
    return this.#ownPort;
  }

  async #withSettings<T>(
    space: SpaceId,
    work: (settings: OutboundSettings) => Promise<OutboundResult<T>>,
  ): Promise<OutboundResult<T>> {
    try {
      const settings = await this.#deps.settingsOf(space);
      if (settings === undefined) return failed('The space has been deleted.');
      const tables = [...settings.hosts, settings.secrets];
      const late = (await Promise.all(tables.map((table) => table.whenCurrent()))).find(Boolean);
      return late === undefined ? await work(settings) : failed(late.detail);
    } catch (error) {
      if (error instanceof FetchError)
        return { ok: false, code: error.code, message: error.message };
      this.#deps.onBug(error);
      return failed("An internal error occurred in this request; see the server's log.");
    }
  }
}
