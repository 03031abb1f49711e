/**
 * Validates what msgpackr takes on trust: strings are UTF-8, declared lengths fit the input, and extensions
 * are harmless.
 */
import { isUtf8 } from 'node:buffer';

type Content = 'text' | 'bytes' | 'extension' | 'members';

/** By format byte: the size of the length field that follows, and what the length counts. */
const counted = new Map<number, readonly [number, Content]>([
  [0xc4, [1, 'bytes']],
  [0xc5, [2, 'bytes']],
  [0xc6, [4, 'bytes']],
  [0xc7, [1, 'extension']],
  [0xc8, [2, 'extension']],
  [0xc9, [4, 'extension']],
  [0xd9, [1, 'text']],
  [0xda, [2, 'text']],
  [0xdb, [4, 'text']],
  [0xdc, [2, 'members']],
  [0xdd, [4, 'members']],
  [0xde, [2, 'members']],
  [0xdf, [4, 'members']],
]);

/** Payload sizes of floats, integers and fixed extensions, by format byte from 0xca. */
const FIXED_BYTES = [4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 2, 3, 5, 9, 17];
const FIRST_FIXED = 0xca;
const isShortText = (first: number): boolean => first >= 0xa0 && first < 0xc0;
const isFixedExtension = (first: number): boolean => first >= 0xd4 && first <= 0xd8;

/** Points at two texts further on, from which the strings that follow are cut. */
const BUNDLED_STRINGS = 0x62;
/**
 * The extension types that are read: `undefined`, big integers, bundled strings, typed arrays and
 * timestamps. msgpackr's others yield nothing that a value may hold.
 */
const EXTENSIONS = new Set([0x00, 0x42, BUNDLED_STRINGS, 0x74, 0xff]);

const cutOff = (): Error => new Error('it ends too early');

function endOfText(bytes: Buffer, start: number, length: number): number {
  const end = start + length;
  if (end > bytes.length) throw cutOff();
  let at = start;
  while (at < end && (bytes[at] ?? 0) < 0x80) at += 1;
  if (at === end || isUtf8(bytes.subarray(at, end))) return end;
  throw new Error(`the text at byte ${start} is not UTF-8, send bytes as binary`);
}

/** The end of the text whose format byte is at `at`. */
function endOfTextToken(bytes: Buffer, at: number): number {
  const first = bytes[at] ?? 0;
  if (isShortText(first)) return endOfText(bytes, at + 1, first - 0xa0);
  const [lengthBytes, content] = counted.get(first) ?? [0];
  if (content !== 'text' || at + lengthBytes >= bytes.length) throw cutOff();
  return endOfText(bytes, at + 1 + lengthBytes, bytes.readUIntBE(at + 1, lengthBytes));
}

/** Checks the extension whose type is at `at`. Returns the size of the bundled strings that it points at. */
function checkExtension(bytes: Buffer, at: number): number {
  const type = bytes[at];
  if (type === undefined) throw cutOff();
  if (!EXTENSIONS.has(type)) {
    const hex = type.toString(16).padStart(2, '0');
    throw new Error(`it uses the extension 0x${hex}, send plain maps, arrays and text`);
  }
  if (type !== BUNDLED_STRINGS) return 0;
  if (at + 5 > bytes.length) throw cutOff();
  const start = at + 1 + bytes.readInt32BE(at + 1);
  return endOfTextToken(bytes, endOfTextToken(bytes, start)) - start;
}

/** Throws if the input is truncated, or has a string that is not UTF-8 or an extension that is not read. */
export function checkMsgpackTokens(packed: Uint8Array): void {
  const bytes = Buffer.from(packed.buffer, packed.byteOffset, packed.length);
  // msgpackr allocates for declared members before reading them. Each needs at least one byte of input.
  let members = 0;
  // Bundles that share their texts would turn a few kilobytes into 100 MB.
  let bundledBytes = 0;
  let at = 0;
  while (at < bytes.length) {
    if (bundledBytes > bytes.length) throw new Error('its bundles of strings overlap');
    const first = bytes[at] ?? 0;
    at += 1;
    if (isFixedExtension(first)) bundledBytes += checkExtension(bytes, at);
    const form = counted.get(first);
    if (form !== undefined) {
      const [lengthBytes, content] = form;
      if (at + lengthBytes > bytes.length) throw cutOff();
      const length = bytes.readUIntBE(at, lengthBytes);
      at += lengthBytes;
      if (content === 'extension') bundledBytes += checkExtension(bytes, at);
      if (content === 'text') at = endOfText(bytes, at, length);
      else if (content === 'members') members += length;
      else at += content === 'extension' ? length + 1 : length;
    } else if (isShortText(first)) at = endOfText(bytes, at, first - 0xa0);
    else if (first >= FIRST_FIXED) at += FIXED_BYTES[first - FIRST_FIXED] ?? 0;
  }
  if (at > bytes.length || members > bytes.length) throw cutOff();
}
