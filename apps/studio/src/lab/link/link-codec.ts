/**
 * Converts between an experiment and the fragment of a link: `#x=` and its JSON, deflated, as base64url.
 * The checksum of the zlib format reveals a link that was cut off or changed.
 */
import type { Experiment } from '@stormglass/contract/lab';
import { type Opened, parseExperiment, refuse } from './parse-experiment.ts';

const PREFIX = '#x=';
const LINK_KB_MAX = 8;
const INFLATED_MB_MAX = 2;
const INFLATED_BYTES_MAX = INFLATED_MB_MAX * 2 ** 20;

export type Encoded =
  | { readonly ok: true; readonly hash: string }
  | { readonly ok: false; readonly reason: string };

export const isLabLink = (hash: string): boolean => hash.startsWith(PREFIX);

const tooLongText = (length: number): string =>
  `${Math.ceil(length / 1_024)} KB. A link holds ${LINK_KB_MAX}.`;

export async function encodeLink(experiment: Experiment): Promise<Encoded> {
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

/** Returns `undefined` past the size limit, and throws if the data is damaged. */
async function inflate(base64url: string): Promise<string | undefined> {
  const binary = atob(base64url.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(binary, (character) => character.codePointAt(0) ?? 0);
  // Deflate expands at most 1,032 times, so the length of a link bounds this at about 6 MB.
  const inflated = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'));
  const json = await new Response(inflated).arrayBuffer();
  return json.byteLength > INFLATED_BYTES_MAX ? undefined : new TextDecoder().decode(json);
}

/** @param hash as `location.hash` has it */
export async function decodeLink(hash: string): Promise<Opened> {
  // Mail and chat programs wrap long links, and take the punctuation after a link for a part of it.
  const clean = hash.replaceAll(/\s|%20|%0[AD]|[.,;)>]{1,3}$/giu, '');
  if (clean.length > LINK_KB_MAX * 1_024)
    return refuse(`This link has ${tooLongText(clean.length)} Ask for a file instead.`);
  try {
    const text = await inflate(clean.slice(PREFIX.length));
    return text === undefined
      ? refuse(`This link unpacks to more than ${INFLATED_MB_MAX} MB. Ask for a file instead.`)
      : parseExperiment(text, 'This link');
  } catch {
    return refuse('This link is cut off or damaged. Copy all of it, or ask for a file instead.');
  }
}
