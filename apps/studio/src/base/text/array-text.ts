/** Shows the numpy arrays in a JSON text, which may be indented or cut, in place of their bytes. Pure. */

const HEAD = String.raw`\{\s*"\$ndarray":\s*"(\w+)",\s*"shape":\s*\[([\d,\s]*)\]`;
const DATA = String.raw`,\s*"data":\s*\{\s*"\$bytes":\s*"([\w+/=]*)`;
const CUT = '[^{[]{0,40}$';
const ARRAY = new RegExp(
  String.raw`${HEAD}(?:${DATA}(?:"\s*\}\s*\}|${CUT})|(?:,"data":\{)?${CUT})`,
  'gu',
);
const ELEMENTS_MAX = 12;

const TYPES = new Map<
  string,
  new (bytes: ArrayBuffer, at: number, count: number) => Iterable<number | bigint>
>([
  ['int8', Int8Array],
  ['uint8', Uint8Array],
  ['int16', Int16Array],
  ['uint16', Uint16Array],
  ['int32', Int32Array],
  ['uint32', Uint32Array],
  ['int64', BigInt64Array],
  ['uint64', BigUint64Array],
  ['float32', Float32Array],
  ['float64', Float64Array],
  ['bool', Uint8Array],
]);

const headOf = (type: string, shape: string): string => `${type}[${shape.replaceAll(/\s/gu, '')}]`;

/** Each array as its type and shape: `float32[2,3]`. */
export const withShortArrays = (json: string, quote = ''): string =>
  json.replaceAll(ARRAY, (_, type: string, shape: string) => quote + headOf(type, shape) + quote);

function firstElements(type: string, base64: string): readonly string[] {
  const Elements = TYPES.get(type);
  const whole = /^(?:[A-Za-z\d+/]{4}){0,32}(?:[A-Za-z\d+/]{2}[A-Za-z\d+/=]=)?/u.exec(base64)?.[0];
  if (Elements === undefined) return [];
  const { buffer, length } = Uint8Array.from(atob(whole ?? ''), (one) => one.codePointAt(0) ?? 0);
  const size = Number(/\d+/u.exec(type)?.[0] ?? 8) / 8;
  const count = Math.min(ELEMENTS_MAX, Math.floor(length / size));
  return Array.from(new Elements(buffer, 0, count), (one) => {
    if (type === 'bool') return String(one !== 0);
    return String(type.startsWith('float') ? Number(Number(one).toPrecision(6)) : one);
  });
}

/** Each array with its first elements too: `float32[2,3] (1, 2.5, …)`. */
export const withReadableArrays = (json: string): string =>
  json.replaceAll(ARRAY, (_, type: string, shape: string, base64 = '') => {
    const first = firstElements(type, String(base64));
    const count = (shape.match(/\d+/gu) ?? []).reduce((all, one) => all * Number(one), 1);
    return `${headOf(type, shape)} (${[...first, ...(first.length < count ? ['…'] : [])].join(', ')})`;
  });
