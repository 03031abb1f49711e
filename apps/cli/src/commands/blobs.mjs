// Sends the blobs of Python functions to a server, and fetches them from it. Memory holds a megabyte of each.
import { createHash, randomUUID } from 'node:crypto';
import { createReadStream, createWriteStream, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import {
  EXIT_CODES,
  failureOf,
  refused,
  unreachable,
  unreadable,
} from '../base/command-failure.mjs';
import { Progress } from '../base/progress.mjs';

/**
 * @typedef {import('../base/server.mjs').Server} Server
 * @typedef {object} LocalBlob
 * @property {string} sha256
 * @property {number} bytes
 * @property {string} path on this computer
 * @property {string} file the path in messages
 */

const PIECE_BYTES = 2 ** 20;
/** The server gives a request five minutes, so on a slow line the next part begins after this time. */
const PART_MS_MAX = 2 * 60_000;
/** A proxy that lets the server's other bodies pass takes parts of this size. */
const SMALL_PART_BYTES = 8 * 2 ** 20;
const LOOKED_UP_MAX = 10_000;
const FILES_AT_ONCE = 4;

/**
 * @param {string} verb
 * @param {readonly LocalBlob[]} blobs
 * @param {(blob: LocalBlob, progress: Progress) => Promise<void>} transfer
 */
async function transferAll(verb, blobs, transfer) {
  if (blobs.length === 0) return;
  const what = blobs.length === 1 ? blobs[0]?.file : `${blobs.length} files`;
  const progress = new Progress(
    `${verb} ${what}`,
    blobs.reduce((sum, { bytes }) => sum + bytes, 0),
  );
  const left = [...blobs];
  const work = async () => {
    try {
      for (let blob = left.shift(); blob !== undefined; blob = left.shift())
        await transfer(blob, progress);
    } finally {
      // After a failure, no other file begins.
      left.length = 0;
    }
  };
  const ends = await Promise.allSettled(Array.from({ length: FILES_AT_ONCE }, work));
  progress.end();
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
}

/**
 * @param {Server} server
 * @param {LocalBlob} blob
 * @param {Progress} progress
 * @param {number} partBytes
 */
async function sendInParts(server, { sha256, bytes, path, file }, progress, partBytes) {
  const upload = randomUUID();
  let offset = 0;
  let hasFailed = false;
  async function* part() {
    const [untilMs, end] = [performance.now() + PART_MS_MAX, Math.min(bytes, offset + partBytes)];
    if (offset === end) return;
    for await (const piece of createReadStream(path, {
      start: offset,
      end: end - 1,
      highWaterMark: PIECE_BYTES,
    })) {
      if (hasFailed) return;
      offset += piece.length;
      progress.add(piece.length);
      yield piece;
      if (performance.now() > untilMs) return;
    }
    if (offset < end) throw unreadable('The file changed while it was being sent.', { file });
  }
  try {
    do
      await server.send(
        'PUT',
        `/blobs/${sha256}?upload=${upload}&offset=${offset}&bytes=${bytes}`,
        part(),
      );
    while (offset < bytes);
  } catch (error) {
    hasFailed = true;
    progress.add(-offset);
    throw error;
  }
}

/**
 * A single request leaves nothing on the server as soon as it breaks. Small parts are for a proxy that
 * refuses a large body, which it may do by closing the connection.
 *
 * @param {Server} server
 * @param {LocalBlob} blob
 * @param {Progress} progress
 */
async function sendBlob(server, blob, progress) {
  try {
    await sendInParts(server, blob, progress, Infinity).catch((/** @type {unknown} */ error) => {
      const { exitCode, problem } = failureOf(error);
      const mayBeProxy = problem.type === 'body-too-large' || exitCode === EXIT_CODES.unreachable;
      if (!mayBeProxy || blob.bytes <= SMALL_PART_BYTES) throw error;
      return sendInParts(server, blob, progress, SMALL_PART_BYTES);
    });
  } catch (error) {
    const { exitCode, problem } = failureOf(error);
    if (exitCode === EXIT_CODES.refused) throw refused({ ...problem, file: blob.file });
    throw exitCode === EXIT_CODES.unreachable
      ? unreachable(
          `The upload of ${blob.file} was interrupted, and nothing has changed. ${problem.detail}`,
        )
      : error;
  }
}

/**
 * Sends those blobs that the server lacks.
 *
 * @param {Server} server
 * @param {readonly LocalBlob[]} blobs
 */
export async function uploadBlobs(server, blobs) {
  const byHash = new Map(blobs.map((blob) => [blob.sha256, blob]));
  /** @type {LocalBlob[]} */
  const lacking = [];
  for (const hashes = [...byHash.keys()]; hashes.length > 0;) {
    const body = JSON.stringify({ hashes: hashes.splice(0, LOOKED_UP_MAX) });
    /** @type {{ missing: string[] }} */
    const { missing } = JSON.parse(await server.send('POST', '/blob-lookups', body));
    lacking.push(...missing.flatMap((sha256) => byHash.get(sha256) ?? []));
  }
  await transferAll('Uploading', lacking, (blob, progress) => sendBlob(server, blob, progress));
}

/**
 * Writes each blob to its path. A file that is interrupted leaves the earlier one as it was.
 *
 * @param {Server} server
 * @param {readonly LocalBlob[]} blobs
 */
export const downloadBlobs = (server, blobs) =>
  transferAll('Downloading', blobs, async ({ sha256, path, file }, progress) => {
    const [unfinished, hash] = [`${dirname(path)}/.${randomUUID()}.tmp`, createHash('sha256')];
    const response = await server.download(`/blobs/${sha256}`);
    async function* pieces() {
      try {
        for await (const piece of response) {
          hash.update(piece);
          progress.add(piece.length);
          yield piece;
        }
      } catch {
        // The hash tells.
      }
    }
    mkdirSync(dirname(path), { recursive: true });
    try {
      await pipeline(pieces(), createWriteStream(unfinished, { flags: 'wx' }));
      if (hash.digest('hex') !== sha256)
        throw unreachable(`The download of ${file} was interrupted, or is damaged.`);
      renameSync(unfinished, path);
    } finally {
      rmSync(unfinished, { force: true });
    }
  });
