/** The lessons and the engine that came with this page, from a server or inside a packed file. */
import type { DeliveredLesson } from '@stormglass/lessons';
import { withBase } from '../../address/base-path.ts';
// oxlint-disable-next-line import/default -- Vite answers this import with the address of the built worker
import workerPath from '../engine/engine.worker.ts?worker&url';

export const enginePath = workerPath;

const embedded = (id: string): string | undefined => document.getElementById(id)?.textContent;

const packedEngine = embedded('engine-source');

/** Whether the page is one file with one lesson, and has no server. */
export const isPacked = packedEngine !== undefined;

export const embeddedLessons: readonly DeliveredLesson[] = JSON.parse(embedded('lessons') ?? '[]');

/** Reads a file of the build, from the browser's cache if it is there. */
export async function readAsset(path: string): Promise<string> {
  // oxlint-disable-next-line no-restricted-globals -- a static file, and this page has no Backend
  const response = await fetch(withBase(path), { cache: 'force-cache' });
  if (!response.ok) throw new Error(`The server no longer has ${path}. Reload the page.`);
  return response.text();
}

const RETRY_MS = 1_000;

async function loadEngine(): Promise<string> {
  if (packedEngine !== undefined) return String(JSON.parse(packedEngine));
  for (;;) {
    try {
      return await readAsset(enginePath);
    } catch (error) {
      // Only a network failure is a TypeError, and a classroom's network comes back.
      if (!(error instanceof TypeError)) throw error;
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

/** The script of the engine's worker. Once it has arrived, no lesson needs the network. */
export const engineSource = loadEngine();
