/**
 * Makes Node's cryptography refuse a secret's placeholder, as that of a function does. All other arguments
 * pass unchanged.
 */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { refusePlaceholders } from '../host/placeholder-refusal.ts';

const OF_NODE = /^(?:create(?:Hmac|\w+iv|\w+Key)|hash|hkdf\w*|pbkdf2\w*|scrypt\w*|sign|verify)$/u;
const WITH_UPDATE = ['Hash', 'Hmac', 'Sign', 'Verify', 'Cipheriv', 'Decipheriv'];
const OF_SUBTLE = /^(?:importKey|digest|sign|verify|(?:en|de)crypt|derive(?:Bits|Key))$/u;

let isPaused = false;

function bytesOf(value: unknown): unknown {
  if (value instanceof ArrayBuffer) return new Uint8Array(value);
  return ArrayBuffer.isView(value)
    ? new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
    : value;
}

/** @param rejects the methods return promises, and never throw */
function guard(owner: object, names: RegExp, rejects = false): void {
  for (const name of Object.getOwnPropertyNames(owner).filter((one) => names.test(one))) {
    const original: unknown = Reflect.get(owner, name);
    if (typeof original !== 'function') continue;
    const apply = (_: unknown, self: unknown, values: readonly unknown[]): unknown => {
      if (!isPaused) refusePlaceholders(values.map(bytesOf));
      return Reflect.apply(original, self, values);
    };
    const applyLater = async (...call: Parameters<typeof apply>) => apply(...call);
    Reflect.set(owner, name, new Proxy(original, { apply: rejects ? applyLater : apply }));
  }
}

/** For the kit's own server, which hashes requests that have placeholders. */
export function unguarded<Value>(action: () => Value): Value {
  isPaused = true;
  try {
    return action();
  } finally {
    isPaused = false;
  }
}

let isGuarded = false;

/** Call before any function runs. It lasts as long as the process. */
export function guardCryptography(): void {
  if (isGuarded) return;
  isGuarded = true;
  guard(crypto, OF_NODE);
  for (const name of WITH_UPDATE) guard(Reflect.get(crypto, name).prototype, /^update$/u);
  guard(Object.getPrototypeOf(crypto.subtle), OF_SUBTLE, true);
  syncBuiltinESMExports();
}
