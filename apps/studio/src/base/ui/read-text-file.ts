/** The text of a dropped or pasted file. */
import { decodeText } from '@stormglass/core';

/** Larger than any DAG or function. It keeps a huge file from being read into memory. */
const FILE_MB_MAX = 16;

export async function readTextFile(file: File): Promise<ReturnType<typeof decodeText>> {
  if (file.size > FILE_MB_MAX * 2 ** 20)
    return { ok: false, reason: `is larger than ${FILE_MB_MAX} MB.` };
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return { ok: false, reason: 'cannot be read. Is it a folder?' };
  return decodeText(new Uint8Array(bytes));
}
