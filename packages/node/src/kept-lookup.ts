/**
 * Resolves the names of the engine and of other machines, and keeps their last addresses. The system's
 * resolver takes only two names at a time for the whole process, so any slow name could cut a machine off.
 */
import { type LookupAddress, lookup } from 'node:dns';
import type { LookupFunction } from 'node:net';

/** A failover may change an address, so the resolver gets this long before the last one is used. */
const FRESH_WAIT_MS = 250;

type Resolve = (name: string) => Promise<readonly LookupAddress[]>;

const bySystem: Resolve = (name) =>
  new Promise((resolve, reject) => {
    lookup(name, { all: true }, (error, found) => (error ? reject(error) : resolve(found)));
  });

/** The resolver has answered that the name is gone, so its last address may be somebody else's. */
const isGone = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && error.code === 'ENOTFOUND';

export function keepingAddresses(resolve: Resolve): Resolve {
  const known = new Map<string, readonly LookupAddress[]>();
  /** A lookup cannot be cancelled, so all who wait share one. */
  const inProgress = new Map<string, ReturnType<Resolve>>();
  const ask: Resolve = async (name) => {
    try {
      const found = await resolve(name);
      known.set(name, found);
      return found;
    } catch (error) {
      if (isGone(error)) known.delete(name);
      const last = known.get(name);
      if (last === undefined) throw error;
      return last;
    }
  };
  return (name) => {
    const fresh = inProgress.get(name) ?? ask(name).finally(() => inProgress.delete(name));
    inProgress.set(name, fresh);
    const last = known.get(name);
    if (last === undefined) return fresh;
    return new Promise((settle, reject) => {
      const timer = setTimeout(() => settle(last), FRESH_WAIT_MS);
      void fresh.then(settle, reject).finally(() => clearTimeout(timer));
    });
  };
}

const addressesOf = keepingAddresses(bySystem);

/** For the option `lookup` of a socket. */
export const keptLookup: LookupFunction = (name, { all }, done) => {
  addressesOf(name).then(
    (found) => {
      if (all === true) done(null, [...found]);
      else done(null, found[0]?.address ?? '', found[0]?.family);
    },
    (error: NodeJS.ErrnoException) => done(error, []),
  );
};
