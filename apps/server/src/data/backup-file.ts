/**
 * The format of a backup: a line that names it, then frames in one gzip stream, which has a checksum.
 *
 * A frame is the lengths of its head and body in four bytes each, the head as JSON, and the body. The first
 * frame is the manifest. The others have a batch of a store's records, or the next piece of a file.
 */
import { pipeline, Readable, type Transform } from 'node:stream';
import { createGunzip, createGzip } from 'node:zlib';
import * as z from 'zod';

export const BACKUP_BEGINNING = 'Stormglass backup ';
const FIRST_LINE = Buffer.from(`${BACKUP_BEGINNING}1\n`);
const LENGTH_BYTES = 4;
/** Far more than the largest record. A larger length is damage, and must not be allocated. */
const PART_BYTES_MAX = 1024 * 1024 * 1024;

const manifest = z.object({
  kind: z.literal('manifest'),
  takenAt: z.iso.datetime(),
  storageVersion: z.number(),
  /** The server's own store first. */
  stores: z.array(z.string().regex(/^(?:cluster|s\d+)$/u)),
  /** A sentence on each part that the backup lacks. */
  omissions: z.array(z.string()),
});
export type Manifest = z.infer<typeof manifest>;

/** The share of the backup that is complete with this frame, from 0 to 1. */
const progress = z.number();
/** Relative to the data folder, which no path can leave. */
const path = z
  .string()
  .regex(/^(?:token|secrets\.key|blobs\/[\da-f]{64}|history(?:\/[\w-][\w.-]*)+)$/u);

const frameHead = z.discriminatedUnion('kind', [
  manifest,
  z.object({ kind: z.literal('records'), store: z.string(), progress }),
  z.object({ kind: z.literal('file'), path, progress }),
]);

export const canHoldFile = (name: string): boolean => path.safeParse(name).success;

export interface Frame {
  readonly head: z.infer<typeof frameHead>;
  readonly body: Buffer;
}

/** The message continues a sentence that begins with the file's name. */
export class UnreadableBackup extends Error {
  override readonly name = 'UnreadableBackup';
}

async function* bytesOf(frames: AsyncIterable<Frame>): AsyncGenerator<Buffer> {
  for await (const { head, body } of frames) {
    const text = Buffer.from(JSON.stringify(head));
    const lengths = Buffer.alloc(2 * LENGTH_BYTES);
    lengths.writeUInt32BE(text.length);
    lengths.writeUInt32BE(body.length, LENGTH_BYTES);
    yield Buffer.concat([lengths, text, body]);
  }
}

/** A failure of either side reaches whoever reads the result. */
const through = (chunks: AsyncIterable<Buffer>, transform: Transform): Transform =>
  pipeline(Readable.from(chunks, { objectMode: false }), transform, () => undefined);

export async function* encodeBackup(frames: AsyncIterable<Frame>): AsyncGenerator<Buffer> {
  yield FIRST_LINE;
  yield* through(bytesOf(frames), createGzip({ level: 1 }));
}

/** Reads chunks of any size as pieces of the sizes asked for. */
class ByteReader {
  readonly #chunks: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);

  constructor(chunks: AsyncIterable<Buffer>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  /** Returns fewer bytes only at the end. */
  async read(length: number): Promise<Buffer> {
    const parts = [this.#rest];
    let found = this.#rest.length;
    while (found < length) {
      const next = await this.#chunks.next();
      if (next.done === true) break;
      parts.push(next.value);
      found += next.value.length;
    }
    const all = parts.length === 1 ? this.#rest : Buffer.concat(parts);
    this.#rest = all.subarray(length);
    return all.subarray(0, length);
  }

  async *rest(): AsyncGenerator<Buffer> {
    yield this.#rest;
    yield* { [Symbol.asyncIterator]: () => this.#chunks };
  }
}

const CUT = 'is truncated: its end is missing';
const DAMAGED = 'is damaged';
/** The first bytes of gzip, zstd, xz, bzip2 and zip. */
const COMPRESSED = /^(?:1f8b|28b52ffd|fd377a58|425a68|504b0304)/u;

function checkFirstLine(line: Buffer): void {
  if (line.equals(FIRST_LINE)) return;
  if (line.length === 0) throw new UnreadableBackup('is empty');
  if (COMPRESSED.test(line.toString('hex')))
    throw new UnreadableBackup('is compressed, so decompress it first');
  if (FIRST_LINE.subarray(0, line.length).equals(line)) throw new UnreadableBackup(CUT);
  throw new UnreadableBackup(
    line.toString().startsWith(BACKUP_BEGINNING)
      ? 'is damaged, or was made by a newer release of Stormglass'
      : 'is not a file that `stormglass backup` has made',
  );
}

async function readFrame(reader: ByteReader): Promise<Frame | undefined> {
  const lengths = await reader.read(2 * LENGTH_BYTES);
  if (lengths.length === 0) return undefined;
  const readPart = async (at: number): Promise<Buffer> => {
    const length = lengths.length < at + LENGTH_BYTES ? Infinity : lengths.readUInt32BE(at);
    const part = length > PART_BYTES_MAX ? undefined : await reader.read(length);
    if (part?.length !== length) throw new UnreadableBackup(DAMAGED);
    return part;
  };
  const head = frameHead.parse(JSON.parse((await readPart(0)).toString()));
  return { head, body: await readPart(LENGTH_BYTES) };
}

/** Throws {@link UnreadableBackup}. The checksum comes last: until then, any frame may be damaged. */
export async function* decodeBackup(chunks: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  const file = new ByteReader(chunks);
  checkFirstLine(await file.read(FIRST_LINE.length));
  const unzipped = through(file.rest(), createGunzip());
  const reader = new ByteReader(unzipped);
  try {
    let frame = await readFrame(reader);
    if (frame?.head.kind !== 'manifest') throw new UnreadableBackup(CUT);
    for (; frame !== undefined; frame = await readFrame(reader)) yield frame;
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (code === 'Z_BUF_ERROR') throw new UnreadableBackup(CUT);
    if (code.startsWith('Z_') || error instanceof SyntaxError || error instanceof z.ZodError)
      throw new UnreadableBackup(DAMAGED);
    throw error;
  } finally {
    unzipped.destroy();
  }
}

/** Reads a backup to its end. Throws {@link UnreadableBackup}. */
export async function checkBackup(
  chunks: AsyncIterable<Buffer>,
  onProgress: (share: number) => void,
): Promise<Manifest> {
  let found: Manifest | undefined;
  for await (const { head } of decodeBackup(chunks)) {
    if (head.kind === 'manifest') found = head;
    else onProgress(head.progress);
  }
  return manifest.parse(found);
}
