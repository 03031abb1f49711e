/**
 * `/api/v1/blobs`: the large and the binary files of Python functions.
 */
import { Readable } from 'node:stream';
import {
  BLOB_BYTES_MAX,
  getBlobRoute,
  lookUpBlobsRoute,
  putBlobRoute,
  sha256,
} from '@stormglass/contract';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import { type BlobPart, type Blobs, failureOfBlobs } from '@stormglass/node';
import * as z from 'zod';
import { answerResult, json, refuseFailure } from '../../http/answer.ts';
import {
  bodyEndpoint,
  endpoint,
  type Endpoint,
  type EndpointInput,
  queryEndpoint,
} from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';
import { statusOfCluster } from '../../adapters/cluster/joint-status.ts';
import type { Cluster } from '../../adapters/cluster/cluster.ts';

const tag = 'Functions';
const problems = ['unsupported-language', 'unavailable'] as const;

const count = z.string().regex(/^\d{1,15}$/u, 'expected a number of bytes');
const partQuery = z.object({
  upload: z
    .string()
    .regex(/^[\w-]{1,64}$/u)
    .optional()
    .describe('A random name that the parts of one upload share.'),
  offset: count.optional().describe('Where this part begins. By default 0.'),
  bytes: count.optional().describe('The size of the whole file. By default `Content-Length`.'),
});

const NO_BYTES: Failure = {
  type: 'unsupported-media-type',
  detail: 'Send the file as application/octet-stream.',
};

const blobsOf = ({ cluster: { blobs } }: ServerContext): Result<Blobs> =>
  blobs === undefined
    ? fail({
        type: 'unsupported-language',
        detail: 'Only Python functions in the space main have blobs.',
      })
    : succeed(blobs);

function partOf(
  { param, header }: EndpointInput,
  query: z.infer<typeof partQuery>,
): Result<BlobPart> {
  const invalid = (detail: string) => fail({ type: 'invalid-request', detail });
  const { upload = '', offset = '0', bytes = header('content-length') } = query;
  if (!sha256.safeParse(param('sha256')).success)
    return invalid("A blob's address ends with its SHA-256, in 64 lower-case hex digits.");
  if (bytes === undefined)
    return invalid('Give the size of the file in Content-Length, or in `bytes`.');
  if (Number(bytes) > BLOB_BYTES_MAX)
    return fail({
      type: 'body-too-large',
      detail: `A file may have at most 1 GB, and this file has ${bytes} bytes.`,
    });
  return succeed({ sha256: param('sha256'), upload, offset: Number(offset), bytes: Number(bytes) });
}

async function receive(blobs: Blobs, part: BlobPart, body: Readable): Promise<Result<number>> {
  let isWhole = false;
  async function* pieces(): AsyncGenerator<Uint8Array> {
    try {
      // Destroying the request would take the answer's connection with it.
      yield* body.iterator({ destroyOnReturn: false });
      isWhole = true;
    } catch {
      // The sender has gone.
    }
  }
  return blobs.uploads.receive(part, pieces(), () => isWhole);
}

const putBlob = (context: ServerContext): Endpoint =>
  queryEndpoint({
    ...putBlobRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Store a file of up to 1 GB under its SHA-256',
    description:
      'The file is deleted after an hour unless a Python function names it in `blobs`. A ' +
      'request may take up to five minutes. To send the file in several parts, use `upload`, ' +
      '`offset` and `bytes`, and send the parts in order.',
    query: partQuery,
    takesBytes: true,
    answers: { 200: { description: 'How much of the file has arrived.' } },
    problems: [
      ...problems,
      'body-too-large',
      'unsupported-media-type',
      'storage-full',
      'overloaded',
    ],
    handle: async (input, query) => {
      const [blobs, part, body] = [blobsOf(context), partOf(input, query), input.rawBody];
      if (!blobs.ok) return refuseFailure(blobs.failure);
      if (!(body instanceof Readable)) return refuseFailure(NO_BYTES);
      const received = part.ok ? await receive(blobs.value, part.value, body) : part;
      // A client may read the answer only when it has sent all.
      body.resume();
      return answerResult(received, (bytes) => json(200, { sha256: input.param('sha256'), bytes }));
    },
  });

async function fetched(blobs: Blobs, name: string): Promise<Result<number>> {
  const isStored = sha256.safeParse(name).success && (await blobs.fetch(name));
  const found = isStored ? await blobs.folder.find(name) : undefined;
  if (found !== undefined) return succeed(found.bytes);
  return fail({
    type: 'not-found',
    detail: 'No blob has this SHA-256. An unused blob is deleted after an hour.',
  });
}

/** A machine may have found damage in a copy that the controller has checked before. */
async function hasDamageElsewhere(main: Cluster): Promise<boolean> {
  if (main.machines.isAlone) return false;
  const { conditions = [] } = await statusOfCluster(main, main);
  return conditions.some(({ type }) => type === 'damaged-records');
}

const getBlob = (context: ServerContext): Endpoint =>
  endpoint({
    ...getBlobRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'The bytes of a stored file',
    answers: { 200: { description: 'The file, as `application/octet-stream`.' } },
    problems: [...problems, 'not-found'],
    handle: async ({ param }) => {
      const [blobs, name] = [blobsOf(context), param('sha256')];
      if (!blobs.ok) return refuseFailure(blobs.failure);
      return answerResult(await fetched(blobs.value, name).catch(failureOfBlobs), (bytes) => ({
        kind: 'bytes',
        fileName: name,
        headers: { 'content-length': String(bytes) },
        stream: blobs.value.folder.read(name),
      }));
    },
  });

const lookUpBlobs = (context: ServerContext): Endpoint =>
  bodyEndpoint({
    ...lookUpBlobsRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Find out which files have to be sent',
    description: 'Files that the server already has are kept for at least another hour.',
    answers: { 200: { description: 'The hashes that the server lacks.' } },
    problems,
    handle: async (_input, { hashes }) => {
      const blobs = blobsOf(context);
      if (blobs.ok && (await hasDamageElsewhere(context.cluster))) blobs.value.doubtEngine();
      return answerResult(blobs.ok ? await blobs.value.use(hashes) : blobs, (sizes) =>
        json(200, { missing: [...new Set(hashes).difference(sizes)] }),
      );
    },
  });

export const blobRoutes = (context: ServerContext): readonly Endpoint[] =>
  [putBlob, getBlob, lookUpBlobs].map((routeOf) => routeOf(context));
