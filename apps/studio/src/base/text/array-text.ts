/** Shows Python's arrays, tables and pickles in a JSON text, which may be indented or cut. Pure. */
import { type Marked, replaceMarked } from '@stormglass/contract/text/marked-values';
import { listOf, shortTextOf } from '@stormglass/contract/text/short-arrays';
import { tableText } from '@stormglass/contract/text/table-text';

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

function readableTextOf(marked: Marked): string | undefined {
  const { $table, $pickle, $ndarray, shape, data } = marked.fields;
  const short = shortTextOf(marked.fields);
  if (short === undefined) return undefined;
  if (typeof $pickle === 'string') return `pickle of ${$pickle}`;
  if (typeof $table === 'string') return tableText($table, marked);
  const base64: unknown = Object(data).$bytes;
  const first =
    typeof base64 === 'string'
      ? firstElements(String($ndarray), base64)
      : listOf(data)
          .slice(0, ELEMENTS_MAX)
          .map((one) => JSON.stringify(one));
  const count = listOf(shape).reduce<number>((all, one) => all * Number(one), 1);
  return `${short} (${[...first, ...(first.length < count ? ['…'] : [])].join(', ')})`;
}

function firstElements(type: string, base64: string): readonly string[] {
  const Elements = TYPES.get(type);
  const whole = /^(?:[A-Za-z\d+/]{4}){0,32}(?:[A-Za-z\d+/]{2}[A-Za-z\d+/=]=)?/u.exec(base64)?.[0];
  if (Elements === undefined) return [];
  const { buffer, length } = Uint8Array.from(atob(whole ?? ''), (one) => one.codePointAt(0) ?? 0);
  const size = Number(/\d+/u.exec(type)?.[0] ?? 8) / 8;
  const count = Math.min(ELEMENTS_MAX, Math.floor(length / size));
  return Array.from(new Elements(buffer, 0, count), (element) => {
    if (type === 'bool') return String(element !== 0);
    return String(type.startsWith('float') ? Number(Number(element).toPrecision(6)) : element);
  });
}

/** Each array with its first elements, `float32[2,3] (1, 2.5, …)`, and each table with its first rows. */
export const withReadableArrays = (json: string): string => replaceMarked(json, readableTextOf);
