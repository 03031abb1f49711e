/**
 * JSON text becomes a value inside the isolate; `{"$bytes": base64}` becomes a `Uint8Array`. A value that
 * the cache keeps decoded comes as an outline, whose leaves are taken from the host (host/decoded-value.ts).
 */
import { fromBase64 } from './base64.ts';
import {
  asArray,
  endsWith,
  includes,
  indexOf,
  isArray,
  keys,
  lengthOf,
  listOfLength,
  parse,
  RangeErrorConstructor,
  slice,
  startsWith,
  toNumber,
  typedArrayName,
} from './primordials.ts';

/** A string, bytes, or the elements of an array of numbers. */
export type Leaf = string | Uint8Array | Int32Array | Float64Array;
type TakeLeaf = (value: number, leaf: number) => Leaf;

const OUT_OF_MEMORY = 'Array buffer allocation failed';

let leafMark = '';
let takeLeaf: TakeLeaf = () => '';

export function connectLeaves(mark: string, take: TakeLeaf): void {
  leafMark = mark;
  takeLeaf = take;
}

/** Replaces any exception from the host, whose details user code must not see. */
function leafAt(value: number, marked: string): Leaf {
  try {
    return takeLeaf(value, toNumber(slice(marked, leafMark.length)));
  } catch (error) {
    const isFull = (error as Error).message === OUT_OF_MEMORY;
    throw new RangeErrorConstructor(isFull ? OUT_OF_MEMORY : 'Maximum call stack size exceeded');
  }
}

function valueOfLeaf(leaf: Leaf): unknown {
  if (typeof leaf === 'string' || typedArrayName(leaf) === 'Uint8Array') return leaf;
  const length = lengthOf(leaf);
  const numbers = listOfLength<number | undefined>(length);
  for (let index = 0; index < length; index += 1) numbers[index] = leaf[index];
  return asArray(numbers);
}

function asBytesObject(value: Record<string, unknown>, names: string[]): Uint8Array | undefined {
  if (names.length !== 1 || names[0] !== '$bytes') return undefined;
  const { $bytes: text } = value;
  return typeof text === 'string' ? fromBase64(text) : undefined;
}

/**
 * Replaces the marks of bytes and leaves in place. Safe for `__proto__`, which `JSON.parse` creates as an
 * own property.
 *
 * @param outlined the host's number for the value, if it came as an outline
 */
function revive(value: unknown, outlined?: number): unknown {
  if (outlined !== undefined && typeof value === 'string' && startsWith(value, leafMark))
    return valueOfLeaf(leafAt(outlined, value));
  if (typeof value !== 'object' || value === null) return value;
  if (isArray(value)) {
    const elements: unknown[] = value;
    for (let index = 0; index < elements.length; index += 1) {
      elements[index] = revive(elements[index], outlined);
    }
    return elements;
  }
  const record = value as Record<string, unknown>;
  const names = keys(record);
  for (let index = 0; index < names.length; index += 1) {
    const name = names[index] ?? '';
    record[name] = revive(record[name], outlined);
  }
  return asBytesObject(record, names) ?? record;
}

const BYTES_START = '{"$bytes":"';
const BYTES_END = '"}';

/** Fast path for a value that is only bytes, as the largest values are: skips the JSON parser. */
function asBytesText(text: string): Uint8Array | undefined {
  if (!startsWith(text, BYTES_START) || !endsWith(text, BYTES_END)) return undefined;
  return fromBase64(slice(text, BYTES_START.length, text.length - BYTES_END.length));
}

export function decode(text: string): unknown {
  if (text[0] === '#') {
    const space = indexOf(text, ' ');
    return revive(parse(slice(text, space)), toNumber(slice(text, 1, space)));
  }
  const bytes = asBytesText(text);
  if (bytes !== undefined) return bytes;
  const value: unknown = parse(text);
  return includes(text, '"$bytes"') ? revive(value) : value;
}
