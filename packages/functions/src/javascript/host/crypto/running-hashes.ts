/**
 * Runs the long hashes and HMACs of `node:crypto` for artifacts. A hash cannot be repeated without all its
 * data, so it is kept until its digest or the end of its isolate.
 */
import crypto from 'node:crypto';
import type { Allowance } from '../allowance.ts';

/** An isolate that has left this many unfinished computes further ones itself. */
const BEGUN_MAX = 64;
/** A copy can be made only here, so there is more room for those. */
const KEPT_MAX = 4_096;

type Running = crypto.Hash | crypto.Hmac;

const byOwner = new WeakMap<object, Map<string, Running>>();

/** Gives the token of the hash, or `undefined` if the isolate has `max` already. */
function keep({ owner }: Allowance, max: number, create: () => Running): string | undefined {
  if (owner === undefined) return undefined;
  const kept = byOwner.get(owner) ?? new Map<string, Running>();
  if (kept.size >= max) return undefined;
  const token = crypto.randomUUID();
  byOwner.set(owner, kept.set(token, create()));
  return token;
}

function find({ owner }: Allowance, token: string): Running {
  const running = owner && byOwner.get(owner)?.get(token);
  if (running === undefined) throw new TypeError('There is no such hash.');
  return running;
}

export const hashOperations = {
  begin: (allowance: Allowance, name: string, key?: Uint8Array) =>
    keep(allowance, BEGUN_MAX, () =>
      key === undefined ? crypto.createHash(name) : crypto.createHmac(name, key),
    ),
  update: (allowance: Allowance, token: string, bytes: Uint8Array) =>
    void find(allowance, token).update(bytes),
  copy(allowance: Allowance, token: string) {
    const running = find(allowance, token);
    if (!('copy' in running)) throw new TypeError('An HMAC cannot be copied.');
    const copy = keep(allowance, KEPT_MAX, () => running.copy());
    if (copy !== undefined) return copy;
    throw new RangeError(`${KEPT_MAX} copies of long hashes are unfinished. Call digest on each.`);
  },
  digest(allowance: Allowance, token: string) {
    const running = find(allowance, token);
    if (allowance.owner !== undefined) byOwner.get(allowance.owner)?.delete(token);
    return running.digest();
  },
};
