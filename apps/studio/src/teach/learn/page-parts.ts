/** The lessons and files that came with this page, from a server or inside a packed file. */
import type { DeliveredLesson, Lecture } from '@stormglass/lessons';
import { withBase } from '../../base/address/base-path.ts';

const embedded = (id: string): string | undefined => document.getElementById(id)?.textContent;

export const packedEngine = embedded('engine-source');

/** Whether the page is one file with one lesson or lecture, and has no server. */
export const isPacked = packedEngine !== undefined;

/** Undoes `shortProse` of light-pages.config.ts. A packed lesson is whole, and stays as it is. */
function wholeProse(
  _key: string,
  node: { readonly children?: readonly unknown[] } | null,
): unknown {
  if (node?.children === undefined) return node;
  const children = node.children.map((text) =>
    typeof text === 'string' ? { kind: 'text', text } : text,
  );
  return { kind: 'paragraph', ...node, children };
}

export const embeddedLessons: readonly DeliveredLesson[] = JSON.parse(
  embedded('lessons') ?? '[]',
  wholeProse,
);

export const packedLecture: Lecture | undefined =
  JSON.parse(embedded('lecture') ?? 'null') ?? undefined;

/** Reads a file of the build, from the browser's cache if it is there. */
export async function readAsset(path: string): Promise<string> {
  // oxlint-disable-next-line no-restricted-globals -- a static file, and this page has no Backend
  const response = await fetch(withBase(path), { cache: 'force-cache' });
  if (!response.ok) throw new Error(`The server no longer has ${path}. Reload the page.`);
  return response.text();
}
