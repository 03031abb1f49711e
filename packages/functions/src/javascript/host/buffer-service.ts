/**
 * Converts between text and bytes with Node's own `Buffer`, for the `Buffer` of an artifact. The results for
 * malformed input are therefore Node's.
 */

const isEncoding = (value: unknown): value is BufferEncoding =>
  typeof value === 'string' && Buffer.isEncoding(value);

/** @param room the most bytes, as in `write`, which leaves out a character that does not fit */
function toBytes(text: string, encoding: BufferEncoding, room: unknown): Uint8Array {
  const size = Math.min(Buffer.byteLength(text, encoding), Number(room ?? Infinity));
  // Not from Node's pool, since a view crosses with its whole buffer.
  const bytes = Buffer.allocUnsafeSlow(size);
  const written = bytes.write(text, encoding);
  return written === size
    ? new Uint8Array(bytes.buffer)
    : new Uint8Array(bytes.subarray(0, written));
}

/** `undefined` for arguments of the wrong type. */
export function convertWithBuffer(
  operation: unknown,
  data: unknown,
  encoding: unknown,
  room: unknown,
): Uint8Array | string | number | undefined {
  if (!isEncoding(encoding)) return undefined;
  if (operation === 'toText' && data instanceof Uint8Array)
    return Buffer.from(data.buffer, data.byteOffset, data.length).toString(encoding);
  if (typeof data !== 'string') return undefined;
  return operation === 'byteLength'
    ? Buffer.byteLength(data, encoding)
    : toBytes(data, encoding, room);
}
