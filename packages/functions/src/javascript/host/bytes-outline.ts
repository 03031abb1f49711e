/**
 * Takes the large bytes out of a value's text, for Python. The test kit has this file, so it must not
 * import isolated-vm, as decoded-value.ts does.
 */
import { randomUUID } from 'node:crypto';
import { type EncodedValue, must } from '@stormglass/core';
import type { DecodedValue } from '@stormglass/runtime';
import { BYTES_END, BYTES_START, findLeaves } from './find-leaves.ts';

/** Begins the string that stands for a leaf. No function ever sees it, so no value contains it. */
export const LEAF_MARK = randomUUID();

export interface Outlined extends DecodedValue {
  readonly outline: string;
  readonly hasOnlyBytes: boolean;
  readonly leaves: readonly { copy(): unknown }[];
}

const isOutlined = (decoded: DecodedValue | undefined): decoded is Outlined =>
  decoded !== undefined && 'outline' in decoded;

/** Text that is not canonical base64 stays an object, as it does in the bridge. */
export function decodeBytes(json: string): Uint8Array | undefined {
  const base64 = json.slice(BYTES_START.length, -BYTES_END.length);
  // Not from Node's pool: the function can reach the whole buffer behind its bytes.
  const bytes = Buffer.alloc(Buffer.byteLength(base64, 'base64'));
  bytes.write(base64, 'base64');
  return bytes.toString('base64') === base64 ? bytes : undefined;
}

/**
 * The text with what `standIn` gives in place of each large run of bytes. It uses the decoded form if there is one.
 * @param standIn `isData`: the bytes are a field `data`, as those of an array are
 */
export function bytesOutlineOf(
  text: EncodedValue,
  decoded: DecodedValue | undefined,
  standIn: (bytes: Uint8Array, isData: boolean) => string,
): string {
  const isAfterData = (whole: string, at: number): boolean => whole.endsWith('"data":', at);
  if (isOutlined(decoded) && decoded.hasOnlyBytes && decoded.leaves.length > 0) {
    const { leaves } = decoded;
    return decoded.outline.replaceAll(
      new RegExp(`"${LEAF_MARK}(\\d+)"`, 'gu'),
      (_mark, index, at) =>
        standIn(
          // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- all leaves are bytes here
          must(leaves[index], 'a leaf').copy() as Uint8Array,
          isAfterData(decoded.outline, at),
        ),
    );
  }
  if (text.length < 4_096 || !text.includes(BYTES_START)) return text;
  let [outline, at] = ['', 0];
  for (const { kind, start, end } of findLeaves(text)) {
    const bytes = kind === 'bytes' ? decodeBytes(text.slice(start, end)) : undefined;
    if (bytes === undefined) continue;
    outline += text.slice(at, start) + standIn(bytes, isAfterData(text, start));
    at = end;
  }
  return outline + text.slice(at);
}
