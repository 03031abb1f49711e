/**
 * Reads an experiment from the fragment of a link. The checksum of the zlib format reveals a link that was
 * cut off or changed.
 */
import {
  INFLATED_BYTES_MAX,
  INFLATED_MB_MAX,
  LINK_KB_MAX,
  PREFIX,
  tooLongText,
} from './encode-link.ts';
import { type Opened, parseExperiment, refuse } from './parse-experiment.ts';

export const isLabLink = (hash: string): boolean => hash.startsWith(PREFIX);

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
