/**
 * Makes one HTTP exchange with given addresses of a host. It resolves no name and follows no redirect.
 */
import { isIP, type LookupFunction } from 'node:net';
import { promisify } from 'node:util';
import { brotliDecompress, gunzip, inflate, inflateRaw, zstdDecompress } from 'node:zlib';
import type { HeaderList } from '@stormglass/runtime';
import { type Dispatcher, Pool } from 'undici';
import { FetchError, tooLarge } from './fetch-error.ts';
import type { Parts } from './substitution.ts';

/** A pool without requests has no connections after a few seconds, so only its object is kept. */
const POOLS_MAX = 256;
const ENCODINGS_MAX = 3;

export interface Exchange extends Parts {
  readonly origin: string;
  readonly addresses: readonly string[];
  readonly method: string;
  readonly signal: AbortSignal;
}

/** Whoever has one must call `read` or `discard`. */
export interface Incoming {
  readonly status: number;
  readonly statusText: string;
  /** Names are in lower case. Values have one character for each byte. */
  readonly headers: HeaderList;
  /** The body, decompressed. */
  readonly read: (bytesMax: number) => Promise<Buffer>;
  readonly discard: () => void;
}

type Decompress = (bytes: Buffer, options: { maxOutputLength: number }) => Promise<Buffer>;

const DECOMPRESS = new Map<string, Decompress>([
  ['gzip', promisify(gunzip)],
  ['x-gzip', promisify(gunzip)],
  ['br', promisify(brotliDecompress)],
  ['zstd', promisify(zstdDecompress)],
  // Some hosts leave out the zlib header, whose first byte ends with 8.
  [
    'deflate',
    (bytes, options) =>
      promisify((bytes[0] ?? 0) % 16 === 8 ? inflate : inflateRaw)(bytes, options),
  ],
]);

async function decompress(sent: Buffer, header: string, bytesMax: number): Promise<Buffer> {
  const encodings = header.toLowerCase().match(/[^\s,]+/gu) ?? [];
  let bytes = sent;
  // Hosts also name a character set here, which changes nothing.
  for (const encoding of encodings
    .filter((one) => !/^(?:identity|none|utf-?8)$/u.test(one))
    .toReversed()) {
    const undo = encodings.length > ENCODINGS_MAX ? undefined : DECOMPRESS.get(encoding);
    // A body that stays encoded could hide a secret's value.
    if (undo === undefined)
      throw new FetchError('fetch-failed', 'The response has an unknown Content-Encoding.');
    bytes = await undo(bytes, { maxOutputLength: bytesMax }).catch((error: unknown) => {
      if (error instanceof RangeError) throw tooLarge('The response', bytesMax);
      throw new FetchError('fetch-failed', `The response is not valid ${encoding}.`);
    });
  }
  return bytes;
}

async function readBody({ body, headers }: Dispatcher.ResponseData, bytesMax: number) {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of body satisfies AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bytesMax) throw tooLarge('The response', bytesMax);
    chunks.push(chunk);
  }
  const sent = Buffer.concat(chunks);
  return bytes === 0 ? sent : decompress(sent, String(headers['content-encoding'] ?? ''), bytesMax);
}

const lookupOf =
  (addresses: readonly string[]): LookupFunction =>
  (_host, _options, found) =>
    found(
      null,
      addresses.map((address) => ({ address, family: isIP(address) })),
    );

export class Connections {
  /** By origin and addresses, so that no request takes a connection that only another was allowed. */
  readonly #pools = new Map<string, Pool>();

  async send(exchange: Exchange): Promise<Incoming> {
    const { method, path, query, headers, body = null, signal } = exchange;
    const response = await this.#poolOf(exchange).request({
      method,
      path: path + query,
      headers: headers.flat(),
      body,
      signal,
    });
    return {
      status: response.statusCode,
      statusText: response.statusText,
      headers: Object.entries(response.headers).flatMap(([name, values = []]) =>
        [values].flat().map((value) => [name, value] as const),
      ),
      read: (bytesMax) => readBody(response, bytesMax),
      // A short body is read to its end, which keeps the connection.
      discard: () => void response.body.dump({ limit: 64 * 1024, signal }).catch(() => undefined),
    };
  }

  async close(): Promise<void> {
    const pools = [...this.#pools.values()];
    this.#pools.clear();
    await Promise.all(pools.map((pool) => pool.destroy()));
  }

  #poolOf({ origin, addresses }: Exchange): Pool {
    const key = [origin, ...addresses.toSorted()].join(' ');
    const pool =
      this.#pools.get(key) ??
      new Pool(origin, {
        allowH2: false,
        // The request's signal is its only time-out.
        headersTimeout: 0,
        bodyTimeout: 0,
        // Asks `lookup` for all addresses, and takes the first that answers.
        connect: { lookup: lookupOf(addresses), autoSelectFamily: true },
      });
    this.#pools.delete(key);
    this.#pools.set(key, pool);
    const [oldest] = this.#pools;
    if (oldest !== undefined && this.#pools.size > POOLS_MAX) {
      this.#pools.delete(oldest[0]);
      oldest[1].close().catch(() => undefined);
    }
    return pool;
  }
}
