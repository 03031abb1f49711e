/**
 * Resolves the host names of functions without libuv's thread pool. There two `getaddrinfo` calls run at a
 * time and none can be cancelled, so one slow name would stop all others, the engine's among them.
 */
import { lookup, Resolver } from 'node:dns/promises';
import { oneAtATime } from '@stormglass/core';
import { nodeRunningTimers } from '@stormglass/node';
import type { Timers } from '@stormglass/runtime';
import { FetchError } from '../base/fetch-error.ts';
import { type NameFilePaths, NameFiles, SYSTEM_NAME_FILES } from './name-files.ts';

const DEADLINE_MS = 10_000;
/** Some name servers drop queries for one family of addresses, so the other's answer waits only this long. */
const OTHER_FAMILY_MS = 250;
/** Requests in quick succession share an answer for this long. */
const SHARED_MS = 1_000;
/** A lost query is sent again after 2 s. The deadline comes before the last try is over. */
const TRIES = { timeout: 2_000, tries: 4 };

export interface NameResolverOptions {
  /** By default those of the system. */
  readonly servers?: readonly string[];
  readonly files?: NameFilePaths;
  /** For the names that only the system knows, such as those of mDNS or a VPN. */
  readonly askSystem?: (name: string) => Promise<readonly string[]>;
  readonly timers?: Pick<Timers, 'after'>;
}

const getAddressInfo = async (name: string): Promise<readonly string[]> =>
  (await lookup(name, { all: true })).map(({ address }) => address);

/** Any other error is a server's answer, or shows that there is no server. */
const isUnanswered = (error: unknown): boolean =>
  error instanceof Error &&
  'code' in error &&
  (error.code === 'ETIMEOUT' || error.code === 'ECANCELLED');

export class NameResolver {
  readonly #options: NameResolverOptions;
  readonly #timers: Pick<Timers, 'after'>;
  readonly #files: NameFiles;
  readonly #shared = new Map<string, Promise<readonly string[]>>();
  /** Functions take at most one thread of the pool. */
  readonly #inTurn = oneAtATime();

  constructor(options: NameResolverOptions = {}) {
    this.#options = options;
    this.#timers = options.timers ?? nodeRunningTimers;
    this.#files = new NameFiles(options.files ?? SYSTEM_NAME_FILES);
  }

  /** Rejects if the name is unknown, or at the deadline. */
  readonly resolve = (name: string): Promise<readonly string[]> => {
    const known = this.#shared.get(name);
    if (known !== undefined) return known;
    const addresses = this.#resolveInTime(name);
    this.#shared.set(name, addresses);
    const forget = (): void => void this.#shared.delete(name);
    addresses.then(() => this.#timers.after(SHARED_MS, forget), forget);
    return addresses;
  };

  async #resolveInTime(name: string): Promise<readonly string[]> {
    const listed = this.#files.addressesOf(name);
    if (listed.length > 0) return listed;
    // One for each name: it reads the current servers, and is cancelled alone.
    const resolver = new Resolver(TRIES);
    if (this.#options.servers !== undefined) resolver.setServers(this.#options.servers);
    const late = Promise.withResolvers<never>();
    const aborter = new AbortController();
    const cancel = this.#timers.after(DEADLINE_MS, () => {
      const message = `No name server answered for ${name} within ${DEADLINE_MS / 1_000} s.`;
      late.reject(new FetchError('fetch-failed', message));
    });
    try {
      return await Promise.race([late.promise, this.#search(name, resolver, aborter.signal)]);
    } finally {
      cancel();
      aborter.abort();
      resolver.cancel();
    }
  }

  async #search(name: string, resolver: Resolver, signal: AbortSignal): Promise<readonly string[]> {
    for (const candidate of this.#files.candidatesOf(name)) {
      const addresses = await this.#ask(candidate, resolver);
      if (addresses.length > 0) return addresses;
      signal.throwIfAborted();
    }
    const { askSystem = getAddressInfo } = this.#options;
    return this.#inTurn(async () => (signal.aborted ? [] : askSystem(name)));
  }

  /** Empty if the name has no address. Rejects if no server has answered. */
  async #ask(name: string, resolver: Resolver): Promise<readonly string[]> {
    const found: string[][] = [[], []];
    const enough = Promise.withResolvers<void>();
    let cancel: (() => void) | undefined;
    const queries = [resolver.resolve4(name), resolver.resolve6(name)].map(
      async (query, family) => {
        found[family] = await query;
        if (found[family].length > 0)
          cancel ??= this.#timers.after(OTHER_FAMILY_MS, enough.resolve);
      },
    );
    const ends = await Promise.race([Promise.allSettled(queries), enough.promise]);
    cancel?.();
    const addresses = found.flat();
    const isSilent = ends?.some((end) => end.status === 'rejected' && isUnanswered(end.reason));
    if (addresses.length === 0 && isSilent === true)
      throw new FetchError('fetch-failed', `No name server answered for ${name}.`);
    return addresses;
  }
}
