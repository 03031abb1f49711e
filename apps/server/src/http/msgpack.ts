/**
 * Translates between MessagePack and JSON at the HTTP boundary; inside the server there is only JSON text.
 * MessagePack binary corresponds to `{"$bytes": base64}`.
 */
import { Packr, Unpackr } from 'msgpackr';
import { checkMsgpackTokens } from './msgpack-tokens.ts';

const packr = new Packr({ useRecords: false, variableMapSize: true });
/**
 * Decodes to Maps, because an object would lose an entry called `__proto__`. `structuredClone: false`
 * forbids references, with which a few bytes could expand beyond any memory.
 */
const unpackr = new Unpackr({ useRecords: false, mapsAsObjects: false, structuredClone: false });

const BYTES = '$bytes';

/** The error omits the number: printing an integer of several megabytes takes seconds. */
function safeInteger(value: bigint): number {
  if (value >= BigInt(Number.MIN_SAFE_INTEGER) && value <= BigInt(Number.MAX_SAFE_INTEGER)) {
    return Number(value);
  }
  throw new RangeError('it holds an integer beyond ±2^53, send it as text');
}

/** Refuses NaN and the infinities, which JSON would silently turn into `null`. */
function finite(value: number): number {
  if (Number.isFinite(value)) return value;
  throw new RangeError(`it holds ${value}, a number that JSON does not have, send null or text`);
}

function keyText(key: unknown): string {
  if (typeof key === 'string') return key;
  if (typeof key === 'bigint') return String(safeInteger(key));
  if (typeof key === 'object' && key !== null) {
    throw new TypeError('it holds a map with a key that is not a string; send strings');
  }
  return String(key);
}

/**
 * The JSON form of an unpacked value. Throws for what JSON cannot carry exactly: a `RangeError` for
 * a number, a `TypeError` for an object.
 */
function toJsonForm(value: unknown, depthMax: number): unknown {
  if (typeof value === 'number') return finite(value);
  if (value instanceof Uint8Array) return { [BYTES]: Buffer.from(value).toString('base64') };
  if (value instanceof Date) return value.toISOString();
  if (typeof value === 'bigint') return safeInteger(value);
  if (typeof value !== 'object' || value === null) return value;
  if (depthMax === 0) throw new RangeError(TOO_DEEP);
  if (Array.isArray(value)) return value.map((member) => toJsonForm(member, depthMax - 1));
  if (value instanceof Map) {
    // `fromEntries` makes own properties, whatever their names.
    return Object.fromEntries(
      [...value].map(([key, member]) => [keyText(key), toJsonForm(member, depthMax - 1)]),
    );
  }
  throw new TypeError('it holds a type that JSON does not have, send maps, arrays and text');
}

const TOO_DEEP = 'it holds a value that is nested more than 500 levels deep, flatten it';

/**
 * Throws if the bytes are not MessagePack, or contain a value that JSON cannot represent.
 * @param depthMax the deepest nesting of maps and arrays
 */
export function unpackToJsonForm(bytes: Uint8Array, depthMax: number): unknown {
  checkMsgpackTokens(bytes);
  let unpacked: unknown;
  try {
    unpacked = unpackr.unpack(bytes);
  } catch (error) {
    // A stack overflow.
    if (error instanceof RangeError) throw new RangeError(TOO_DEEP, { cause: error });
    throw error;
  }
  return toJsonForm(unpacked, depthMax);
}

/** A `$bytes` that is not base64 stays an ordinary object, as it does inside functions. */
const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/u;

function isBytesForm(value: object): value is { readonly [BYTES]: string } {
  return (
    BYTES in value &&
    typeof value[BYTES] === 'string' &&
    BASE64.test(value[BYTES]) &&
    Object.getOwnPropertyNames(value).length === 1
  );
}

/** msgpackr would write such an integer as a float, which typed clients cannot read as an integer. */
const isLongInteger = (value: number): boolean =>
  (value >= 2 ** 32 || value < -(2 ** 31)) && Number.isSafeInteger(value);

function fromJsonForm(value: unknown): unknown {
  if (typeof value === 'number') return isLongInteger(value) ? BigInt(value) : value;
  // UTF-8 cannot encode lone surrogates.
  if (typeof value === 'string') return value.toWellFormed();
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(fromJsonForm);
  if (isBytesForm(value)) return Buffer.from(value[BYTES], 'base64');
  return new Map(
    Object.entries(value).map(([key, member]) => [key.toWellFormed(), fromJsonForm(member)]),
  );
}

export const packJsonText = (text: string): Buffer => packr.pack(fromJsonForm(JSON.parse(text)));
