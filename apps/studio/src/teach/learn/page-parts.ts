/** The lessons and files that came with this page, from a server or inside a packed file. */
import type { Lecture } from '@stormglass/lessons';
import { withBase } from '../../base/address/base-path.ts';
import { fromShortJson } from './short-json.ts';

const embedded = (id: string): string | undefined => document.getElementById(id)?.textContent;

export const packedEngine = embedded('engine-source');

/** Whether the page is one file with one lesson or lecture, and has no server. */
export const isPacked = packedEngine !== undefined;

export const embeddedLessons = fromShortJson(embedded('lessons') ?? '[]');

export const packedLecture: Lecture | undefined =
  JSON.parse(embedded('lecture') ?? 'null') ?? undefined;

/** Reads a file of the build, from the browser's cache if it is there. */
export async function readAsset(path: string): Promise<string> {
  // oxlint-disable-next-line no-restricted-globals -- a static file, and this page has no Backend
  const response = await fetch(withBase(path), { cache: 'force-cache' });
  if (!response.ok) throw new Error(`The server no longer has ${path}. Reload the page.`);
  return response.text();
}
