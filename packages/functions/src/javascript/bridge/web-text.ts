/**
 * `TextEncoder`, `TextDecoder`, `atob` and `btoa`.
 */
import { DOMException } from './web-exception.ts';
import { callService, label, provide } from './web-support.ts';

/** Up to this length, a loop in the isolate is quicker than the way to the host. */
const SHORT_LENGTH_MAX = 1_024;

/** `undefined` unless the text is short and ASCII. */
function bytesOfAscii(text: string): Uint8Array | undefined {
  if (text.length > SHORT_LENGTH_MAX || /[^\0-\x7F]/u.test(text)) return undefined;
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** `undefined` unless the bytes are few and ASCII. */
function textOfAscii(bytes: Uint8Array): string | undefined {
  if (bytes.length > SHORT_LENGTH_MAX) return undefined;
  const text = Reflect.apply(String.fromCharCode, undefined, bytes) as string;
  return /[^\0-\x7F]/u.test(text) ? undefined : text;
}

class TextEncoder {
  get encoding(): string {
    return 'utf-8';
  }

  encode(input: unknown = ''): Uint8Array {
    const text = String(input);
    return bytesOfAscii(text) ?? (callService('encodeText', text) as Uint8Array);
  }

  encodeInto(input: unknown, into: Uint8Array): { read: number; written: number } {
    const text = String(input);
    const ascii = bytesOfAscii(text)?.subarray(0, into.length);
    const bytes =
      ascii ?? (callService('buffer', 'toBytes', text, 'utf8', into.length) as Uint8Array);
    into.set(bytes);
    // Only a full target can have left a character out, and a character has at most four bytes.
    const mayBeCut = ascii === undefined && bytes.length > into.length - 4;
    const read = mayBeCut
      ? (callService('buffer', 'toText', bytes, 'utf8') as string)
      : (ascii ?? text);
    return { read: read.length, written: bytes.length };
  }
}

const NO_BYTES = new Uint8Array();

/** The bytes behind any view or buffer, without a copy. */
export function bytesOf(data: unknown): Uint8Array {
  if (ArrayBuffer.isView(data)) {
    return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  }
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  throw new TypeError('Bytes must be an ArrayBuffer, a typed array or a DataView.');
}

/** The bytes in a buffer that holds nothing else. A view crosses to the host with its whole buffer. */
export function trimmed(bytes: Uint8Array): Uint8Array {
  return bytes.length === bytes.buffer.byteLength ? bytes : bytes.slice();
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
    const ascii = this.#encoding === 'utf-8' ? textOfAscii(bytes) : undefined;
    if (ascii !== undefined) {
      this.#isBegun = isStream && (this.#isBegun || ascii !== '');
      return ascii;
    }
    const ignoreBOM = this.#ignoreBOM || this.#isBegun;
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
    asText(
      callService('decodeBase64', String(text)),
      'The string to be decoded is not correctly encoded.',
    ),
  btoa: (text: unknown) =>
    asText(
      callService('encodeBase64', String(text)),
      'Invalid character: btoa takes characters up to U+00FF. Encode others with TextEncoder first.',
    ),
});
