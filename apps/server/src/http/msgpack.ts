/**
 * MessagePack beside JSON: bytes are binary there and `{"$bytes": base64}` in JSON. Inside the
 * server there is JSON text only, so this is a translation at the door, in both directions.
 */
import { Packr, Unpackr } from 'msgpackr';
import { checkMsgpackTokens } from './msgpack-tokens.ts';

const packr = new Packr({ useRecords: false, variableMapSize: true });
/**
 * Maps, because an object would lose an entry called `__proto__`. Without `structuredClone: false`
 * a few bytes could refer to each other and stand for more than any memory holds.
 */
const unpackr = new Unpackr({ useRecords: false, mapsAsObjects: false, structuredClone: false });

const BYTES = '$bytes';

/** No digits in the message: to write those of a number of some megabytes takes seconds. */
function safeInteger(value: bigint): number {
  if (value >= BigInt(Number.MIN_SAFE_INTEGER) && value <= BigInt(Number.MAX_SAFE_INTEGER)) {
    return Number(value);
  }
  throw new RangeError('it holds an integer beyond ±2^53, send it as text');
}

/** What JSON cannot say is an error: written as JSON it would be something else, and nobody told. */
function finite(value: number): number {
  if (Number.isFinite(value)) return value;
  throw new RangeError(`it holds ${value}, a number that JSON does not have, send null or text`);
}

function keyText(key: unknown): string {
  if (typeof key === 'string') return key;
  if (typeof key === 'bigint') return String(safeInteger(key));
  if (typeof key === 'object' && key !== null) {
    throw new TypeError('it holds a map with a key that is no text, send text');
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
 * Throws when the bytes are not MessagePack, or hold what JSON cannot say.
 *
 * @param depthMax maps and arrays inside each other
 */
export function unpackToJsonForm(bytes: Uint8Array, depthMax: number): unknown {
  checkMsgpackTokens(bytes);
  let unpacked: unknown;
  try {
    unpacked = unpackr.unpack(bytes);
  } catch (error) {
    // Nested beyond the stack.
    if (error instanceof RangeError) throw new RangeError(TOO_DEEP, { cause: error });
    throw error;
  }
  return toJsonForm(unpacked, depthMax);
}

/** As for functions: what is no base64 is an object like any other. */
const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/u;

function isBytesForm(value: object): value is { readonly [BYTES]: string } {
  return (
    BYTES in value &&
    typeof value[BYTES] === 'string' &&
    BASE64.test(value[BYTES]) &&
    Object.getOwnPropertyNames(value).length === 1
  );
}

/** msgpackr would write it as a float, which typed clients do not read into an integer. */
const isLongInteger = (value: number): boolean =>
  (value >= 2 ** 32 || value < -(2 ** 31)) && Number.isSafeInteger(value);

function fromJsonForm(value: unknown): unknown {
  if (typeof value === 'number') return isLongInteger(value) ? BigInt(value) : value;
  // UTF-8 has no half characters.
  if (typeof value === 'string') return value.toWellFormed();
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(fromJsonForm);
  if (isBytesForm(value)) return Buffer.from(value[BYTES], 'base64');
  return new Map(
    Object.entries(value).map(([key, member]) => [key.toWellFormed(), fromJsonForm(member)]),
  );
}

export const packJsonText = (text: string): Buffer => packr.pack(fromJsonForm(JSON.parse(text)));
