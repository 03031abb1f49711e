/**
 * The fuzzer's inputs. Body parts are built as bytes, because no encoder would produce most of them.
 */
import type { Dice } from './dice.ts';

export type Format = 'json' | 'msgpack';

export const oddNames = [
  '',
  ' ',
  '.',
  '..',
  '/',
  'a/',
  '//a',
  'a/history',
  '%',
  '%25',
  '?',
  '#',
  '*',
  '"',
  "'",
  '\\',
  '\n',
  '\0',
  '@',
  'a@b',
  '__proto__',
  'constructor',
  'toString',
  'toJSON',
  'then',
  'length',
  'cloud',
  '$ref',
  '$bytes',
  'null',
  'true',
  'Köln',
  '😀',
  '\uD83D',
  '\uFEFF',
  '\u202E',
  '\uFFFF',
  '<script>',
  'a" OR "b',
  '2026-02-30',
  '+275760-09-14',
  'x'.repeat(64),
  'x'.repeat(65),
  'x'.repeat(1_025),
  '€'.repeat(1_024),
];

export const oddNumbers = [
  '0',
  '-0',
  '1',
  '-1',
  '0.5',
  '1e2',
  '1e-400',
  '1e308',
  '1e400',
  '2147483648',
  '4294967296',
  '999999999999999',
  '9007199254740991',
  '9007199254740993',
  '7615917337495251231',
  '01',
  '0x10',
  'NaN',
  '-Infinity',
];

const oddTokens: Readonly<Record<Format, readonly string[]>> = {
  json: [
    ...oddNumbers,
    'null',
    'true',
    '[]',
    '{}',
    '[1,]',
    '"\\ud800"',
    '{"$bytes":"="}',
    '{"$ref":1}',
  ],
  // Numbers; nil, reserved, empty; bad UTF-8; false lengths; keys that are no text; extensions.
  msgpack: [
    '00',
    'ff',
    'cfffffffffffffffff',
    'd38000000000000000',
    'cb7ff8000000000000',
    'ca7f800000',
    'cb8000000000000000',
    'c0',
    'c1',
    '90',
    '80',
    'c400',
    'a2fffe',
    'ddffffffff',
    'dfffffffff',
    'dbffffffff',
    '819001',
    '81c001',
    'd40000',
    'd6ff00000000',
    'c70cff000000007fffffffffffffff',
    'd4724091a16101',
    'd4730090',
    'd4780092a128a0',
    'd40100',
  ],
};

function header(first: number, length: number): Buffer {
  const bytes = Buffer.alloc(5, first);
  bytes.writeUInt32BE(length, 1);
  return bytes;
}

export const textPart = (format: Format, text: string): Buffer =>
  format === 'json'
    ? Buffer.from(JSON.stringify(text))
    : Buffer.concat([header(0xdb, Buffer.byteLength(text)), Buffer.from(text)]);

const [COMMA, COLON] = [Buffer.from(','), Buffer.from(':')];

export function arrayPart(format: Format, items: readonly Buffer[]): Buffer {
  if (format === 'msgpack') return Buffer.concat([header(0xdd, items.length), ...items]);
  return Buffer.concat([
    Buffer.from('['),
    ...items.flatMap((item) => [COMMA, item]).slice(1),
    Buffer.from(']'),
  ]);
}

export function objectPart(format: Format, fields: readonly (readonly [string, Buffer])[]): Buffer {
  if (format === 'msgpack') {
    return Buffer.concat([
      header(0xdf, fields.length),
      ...fields.flatMap(([name, part]) => [textPart(format, name), part]),
    ]);
  }
  const parts = fields.flatMap(([name, part]) => [COMMA, textPart(format, name), COLON, part]);
  return Buffer.concat([Buffer.from('{'), ...parts.slice(1), Buffer.from('}')]);
}

function deepPart(format: Format, levels: number, isArray: boolean): Buffer {
  if (format === 'msgpack')
    return Buffer.from(`${(isArray ? '91' : '81a161').repeat(levels)}01`, 'hex');
  return Buffer.from(
    `${(isArray ? '[' : '{"a":').repeat(levels)}1${(isArray ? ']' : '}').repeat(levels)}`,
  );
}

export interface OddPart {
  readonly what: string;
  readonly bytes: Buffer;
}

function widePart(dice: Dice, format: Format, usual: Buffer): OddPart {
  const count = dice.oneOf([2, 100, 2_000, 10_000, 30_000, 99_000, 150_000]);
  const item = dice.oneOf([usual.subarray(0, 100), arrayPart(format, []), objectPart(format, [])]);
  const isArray = dice.chance(50);
  const what = `${count} ${isArray ? 'items' : 'fields'}`;
  // Joined as Latin-1 text, because concatenating this many buffers would take seconds.
  const text = item.toString('latin1');
  const nameOf = (name: string): string =>
    format === 'json' ? `"${name}":` : String.fromCodePoint(0xa0 + name.length) + name;
  const members = Array.from({ length: count }, (_, n) =>
    isArray ? text : nameOf(`f${n}`) + text,
  );
  if (format === 'json') {
    return {
      what,
      bytes: Buffer.from(isArray ? `[${members.join(',')}]` : `{${members.join(',')}}`, 'latin1'),
    };
  }
  return {
    what,
    bytes: Buffer.concat([
      header(isArray ? 0xdd : 0xdf, count),
      Buffer.from(members.join(''), 'latin1'),
    ]),
  };
}

function longPart(dice: Dice, format: Format): OddPart {
  const piece = dice.oneOf(['x', '9', '0', ' ', '"', '😀', '(', 'a ? (b) : c => (']);
  const bytes = dice.oneOf([5_000, 70_000, 500_000, 3_000_000, 15_000_000, 17_000_000]);
  const text = piece.repeat(bytes / Buffer.byteLength(piece));
  const what = `${bytes} bytes of ${piece}`;
  if (dice.chance(70)) return { what, bytes: textPart(format, text) };
  return dice.chance(50)
    ? { what: `${what} as a name`, bytes: objectPart(format, [[text, objectPart(format, [])]]) }
    : { what: `${what}, bare`, bytes: Buffer.from(text) };
}

/** @param usual what a valid request has in this place */
export function drawOddPart(dice: Dice, format: Format, usual: Buffer): OddPart {
  const kind = dice.below(100);
  if (kind < 12) return longPart(dice, format);
  if (kind < 24) return widePart(dice, format, usual);
  if (kind < 36) {
    const levels = dice.oneOf([2, 499, 500, 501, 502, 1_400, 20_000, 1_000_000]);
    return { what: `${levels} levels`, bytes: deepPart(format, levels, dice.chance(50)) };
  }
  if (kind < 66) {
    const token = dice.oneOf(oddTokens[format]);
    return { what: token, bytes: Buffer.from(token, format === 'json' ? 'utf8' : 'hex') };
  }
  const name = dice.oneOf(oddNames);
  const what = JSON.stringify(name.slice(0, 20));
  return kind < 88
    ? { what, bytes: textPart(format, name) }
    : { what: `a field ${what}`, bytes: objectPart(format, [[name, usual]]) };
}
