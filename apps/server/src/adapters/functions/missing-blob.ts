/**
 * Finds a file that a function names in `blobs`, and that is not stored.
 */
import { type BlobTable, type Failure, type Result, succeed } from '@stormglass/core';
import type { Blobs } from '@stormglass/node';

/** Resolves to the refusal for the first such file. The others stay for another hour. */
export async function checkBlobsExist(
  store: Blobs | undefined,
  { blobs = {} }: { readonly blobs?: BlobTable | undefined },
): Promise<Result<Failure | undefined>> {
  const hashes = Object.values(blobs).map(({ sha256 }) => sha256);
  const sizes = (await store?.use(hashes)) ?? succeed(new Map<string, number>());
  if (!sizes.ok) return sizes;
  const [file, blob] =
    Object.entries(blobs).find(([, one]) => sizes.value.get(one.sha256) !== one.bytes) ?? [];
  if (blob === undefined) return succeed(undefined);
  const stored = sizes.value.get(blob.sha256);
  const detail =
    stored === undefined
      ? `The server does not have the file ${file}: it was never sent, or was removed after ` +
        'an hour without use. Deploy its folder, or PUT the blob first.'
      : `The file ${file} has ${stored} bytes, not ${blob.bytes}.`;
  return succeed({ type: 'invalid-request', detail, file });
}
