/**
 * `TextEncoder`, `TextDecoder`, `atob` and `btoa`.
 */
import { fromBase64, toBase64 } from './base64.ts';
import { bytesOfLatin1, decodeShort, encodeShort } from './short-texts.ts';
import { trimmed } from './trimmed.ts';
import { DOMException } from './web-exception.ts';
import { callService, label, provide } from './web-support.ts';

class TextEncoder {
  get encoding(): string {
    return 'utf-8';
  }

  encode(input: unknown = ''): Uint8Array {
    const text = String(input);
    return encodeShort(text) ?? (callService('encodeText', text) as Uint8Array);
  }

  encodeInto(input: unknown, into: Uint8Array): { read: number; written: number } {
    const text = String(input);
    const short = encodeShort(text);
    if (short !== undefined && short.length <= into.length) {
      into.set(short);
      return { read: text.length, written: short.length };
    }
    const bytes = callService('buffer', 'toBytes', text, 'utf8', into.length) as Uint8Array;
    into.set(bytes);
    // Only a full target can have left a character out, and a character has at most four bytes.
    const mayBeCut = bytes.length > into.length - 4;
    const read = mayBeCut ? (callService('buffer', 'toText', bytes, 'utf8') as string) : text;
    return { read: read.length, written: bytes.length };
  }
}

const NO_BYTES = new Uint8Array();

/** The bytes behind any view or buffer, without a copy. */
export function bytesOf(data: unknown): Uint8Array {
  // Asking short bytes for their buffer moves them out of the heap, which costs more than using them.
  if (ArrayBuffer.isView(data) && Object.getPrototypeOf(data) === Uint8Array.prototype)
    return data as Uint8Array;
  if (ArrayBuffer.isView(data)) {
    return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  }
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  throw new TypeError('Bytes must be an ArrayBuffer, a typed array or a DataView.');
}

function joined(first: Uint8Array, second: Uint8Array): Uint8Array {
  if (first.length === 0) return second;
  const bytes = new Uint8Array(first.length + second.length);
  bytes.set(first);
  bytes.set(second, first.length);
  return bytes;
}

/** The length of an incomplete UTF-8 sequence at the end of `bytes`. */
function unfinished(bytes: Uint8Array): number {
  for (let back = 1; back <= Math.min(3, bytes.length); back += 1) {
    const byte = bytes[bytes.length - back] ?? 0;
    if ((byte & 0xc0) === 0x80) continue;
    const size = 1 + Number(byte >= 0xc0) + Number(byte >= 0xe0) + Number(byte >= 0xf0);
    return size > back ? back : 0;
  }
  return 0;
}

const MULTI_BYTE = /^(?:gb|big5|euc-|shift_jis)/u;
/** In those encodings, a byte below this is always a character of its own. */
const TRAIL_BYTE_MIN = 0x30;

/** The last offset at which a new decoder would go on as the old one does. */
function restartIn(bytes: Uint8Array, encoding: string): number {
  if (encoding === 'utf-8') return bytes.length - unfinished(bytes);
  // This encoding has modes, which last until the next escape sequence.
  if (encoding === 'iso-2022-jp') return 0;
  if (MULTI_BYTE.test(encoding)) return bytes.findLastIndex((byte) => byte < TRAIL_BYTE_MIN) + 1;
  if (!encoding.startsWith('utf-16')) return bytes.length;
  const end = bytes.length - (bytes.length % 2);
  const highByte = bytes[encoding === 'utf-16le' ? end - 1 : end - 2] ?? 0;
  const isLeadSurrogate = (highByte & 0xfc) === 0xd8;
  return isLeadSurrogate ? end - 2 : end;
}

class TextDecoder {
  readonly #encoding: string;
  readonly #fatal: boolean;
  readonly #ignoreBOM: boolean;
  /**
   * While streaming: bytes to decode again with the next chunk, and the characters already returned for
   * them.
   */
  #pending: Uint8Array = NO_BYTES;
  #emittedLength = 0;
  #isBegun = false;

  constructor(input: unknown = 'utf-8', options?: { fatal?: unknown; ignoreBOM?: unknown }) {
    const encoding = input === 'utf-8' ? input : callService('findEncoding', String(input));
    if (typeof encoding !== 'string') {
      throw new RangeError(`The "${String(input)}" encoding is not supported`);
    }
    this.#encoding = encoding;
    this.#fatal = Boolean(options?.fatal);
    this.#ignoreBOM = Boolean(options?.ignoreBOM);
  }

  get encoding(): string {
    return this.#encoding;
  }

  get fatal(): boolean {
    return this.#fatal;
  }

  get ignoreBOM(): boolean {
    return this.#ignoreBOM;
  }

  decode(data?: unknown, options?: { stream?: unknown }): string {
    const isStream = Boolean(options?.stream);
    const bytes = joined(this.#pending, data === undefined ? NO_BYTES : bytesOf(data));
    const ignoreBOM = this.#ignoreBOM || this.#isBegun;
    const short = this.#encoding === 'utf-8' ? decodeShort(bytes) : undefined;
    if (short !== undefined) {
      this.#pending = NO_BYTES;
      this.#isBegun = isStream && (this.#isBegun || short !== '');
      return !ignoreBOM && short.startsWith('\uFEFF') ? short.slice(1) : short;
    }
    const text =
      bytes.length === 0
        ? ''
        : callService(
            'decodeText',
            trimmed(bytes),
            this.#encoding,
            this.#fatal,
            ignoreBOM,
            isStream,
          );
    const before = this.#emittedLength;
    this.#pending = NO_BYTES;
    this.#emittedLength = 0;
    this.#isBegun = false;
    if (typeof text !== 'string') {
      throw Object.assign(
        new TypeError(`The encoded data was not valid for encoding ${this.#encoding}`),
        { code: 'ERR_ENCODING_INVALID_ENCODED_DATA' },
      );
    }
    if (isStream) this.#retain(bytes, text, ignoreBOM);
    return text.slice(before);
  }

  /** Retains the bytes from which decoding can begin again. */
  #retain(bytes: Uint8Array, text: string, hadBegun: boolean): void {
    const start = restartIn(bytes, this.#encoding);
    this.#pending = bytes.slice(start);
    this.#isBegun = hadBegun || start > 0;
    const isUnfinished = this.#encoding === 'utf-8' || start === bytes.length;
    const emitted =
      start === 0 || isUnfinished
        ? text
        : callService('decodeText', this.#pending, this.#encoding, false, true, true);
    this.#emittedLength = isUnfinished ? 0 : String(emitted).length;
  }
}

/** Up to this length, base64 is converted sooner here than in the host. */
const SHORT_LENGTH_MAX = 256;

function decodeBase64(text: string): unknown {
  const bytes = text.length <= SHORT_LENGTH_MAX ? fromBase64(text) : undefined;
  return bytes === undefined
    ? callService('decodeBase64', text)
    : Reflect.apply(String.fromCharCode, undefined, bytes);
}

const encodeBase64 = (text: string): unknown =>
  text.length <= SHORT_LENGTH_MAX && !/[^\0-\xFF]/u.test(text)
    ? toBase64(bytesOfLatin1(text))
    : callService('encodeBase64', text);

function asText(result: unknown, problem: string): string {
  if (typeof result === 'string') return result;
  throw new DOMException(problem, 'InvalidCharacterError');
}

label(TextEncoder, 'TextEncoder');
label(TextDecoder, 'TextDecoder');
provide({
  TextEncoder,
  TextDecoder,
  atob: (text: unknown) =>
    asText(decodeBase64(String(text)), 'The string to be decoded is not correctly encoded.'),
  btoa: (text: unknown) =>
    asText(
      encodeBase64(String(text)),
      'Invalid character: btoa takes characters up to U+00FF. Encode others with TextEncoder first.',
    ),
});
