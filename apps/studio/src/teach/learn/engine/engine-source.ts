/** The script of the engine's worker, from a server or from the packed file. */
import { packedEngine, readAsset } from '../page-parts.ts';
// oxlint-disable-next-line import/default -- Vite answers this import with the address of the built worker
import workerPath from './engine.worker.ts?worker&url';

export const enginePath = workerPath;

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

/** Once the script has arrived, no lesson needs the network. */
export const engineSource = loadEngine();
