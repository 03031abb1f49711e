/**
 * Writes an experiment as the fragment of a link: `#x=` and its JSON, deflated, as base64url. It needs no
 * schema, so a lesson's page can load it.
 */
import type { ExperimentInput } from '@stormglass/contract/lab';

export const PREFIX = '#x=';
export const LINK_KB_MAX = 8;
export const INFLATED_MB_MAX = 2;
export const INFLATED_BYTES_MAX = INFLATED_MB_MAX * 2 ** 20;

export type Encoded =
  | { readonly ok: true; readonly hash: string }
  | { readonly ok: false; readonly reason: string };

export const tooLongText = (length: number): string =>
  `${Math.ceil(length / 1_024)} KB. A link holds ${LINK_KB_MAX}.`;

export async function encodeLink(experiment: ExperimentInput): Promise<Encoded> {
  const json = new Blob([JSON.stringify(experiment)]);
  if (json.size > INFLATED_BYTES_MAX) return { ok: false, reason: tooLongText(json.size) };
  const deflated = json.stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(deflated).arrayBuffer());
  const length = PREFIX.length + Math.ceil((bytes.length * 4) / 3);
  if (length > LINK_KB_MAX * 1_024) return { ok: false, reason: tooLongText(length) };
  const base64 = btoa(String.fromCodePoint(...bytes));
  return {
    ok: true,
    hash: PREFIX + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''),
  };
}
