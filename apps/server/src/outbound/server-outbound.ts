/**
 * The `Outbound` port over the hosts and secrets of the server's spaces.
 */
import { createHmac } from 'node:crypto';
import type { Server } from 'node:http';
import type { SpaceId } from '@stormglass/core';
import { signedPlaceholders } from '@stormglass/node';
import type { Outbound, OutboundResult } from '@stormglass/runtime';
import type { Cluster } from '../cluster/cluster.ts';
import type { OutboundHosts } from './outbound-hosts.ts';
import { secretNotFound, type Secrets } from './secrets.ts';
import type { Sender } from './sender.ts';

export interface OutboundSettings {
  /** The space may call the hosts of all these lists. */
  readonly hosts: readonly OutboundHosts[];
  readonly secrets: Secrets;
}

export interface OutboundDependencies {
  readonly cluster: Pick<Cluster, 'signer'>;
  /** The server of the API, which no function may call. */
  readonly server: Pick<Server, 'address'>;
  /** `undefined` if the space is gone. */
  readonly settingsOf: (space: SpaceId) => Promise<OutboundSettings | undefined>;
  readonly onBug: (error: unknown) => void;
}

const failed = (message: string) => ({ ok: false, code: 'fetch-failed', message }) as const;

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
      this.#sender ??= import('./sender.ts').then(
        (module) => new module.Sender({ ownPort: () => this.#findOwnPort() }),
      );
      const sender = await this.#sender;
      const placeholderOf = signedPlaceholders(this.#deps.cluster.signer.placeholderKey);
      const permissions = {
        hosts: settings.hosts.flatMap((list) => list.all()),
        secrets: await settings.secrets.openAll(),
        placeholderOf: (name: string) => placeholderOf(space, name),
      };
      return sender.send(request, permissions, limits);
    });

  readonly hmac: Outbound['hmac'] = (space, name, text) =>
    this.#withSettings(space, async ({ secrets }) => {
      const { value } = (await secrets.open(name)) ?? {};
      if (value === undefined)
        return { ok: false, code: 'secret-not-found', message: secretNotFound(name).detail };
      if (!value.ok) return failed(`The secret ${name} cannot be used. ${value.failure.detail}`);
      return { ok: true, value: createHmac('sha256', value.value).update(text).digest('hex') };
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
      this.#deps.onBug(error);
      return failed('The server made a mistake with this request; its log says which.');
    }
  }
}
