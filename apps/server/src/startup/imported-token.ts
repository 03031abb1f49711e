/**
 * The token file that came into a cluster with an imported data folder.
 */
import { EngineRefused, openPostgresEngine } from '@stormglass/node';
import { CONTROLLER } from '@stormglass/runtime';
import type { Logger } from 'pino';
import { CannotStart } from '../config/cannot-start.ts';
import type { Config } from '../config/config.ts';
import { TOKEN_KEY } from '../data/token-file.ts';

/** `undefined` without an engine, with `STORMGLASS_TOKEN`, and if no such file was imported. */
export async function importedTokenOf(
  config: Config,
  log: Logger,
): Promise<Uint8Array | undefined> {
  if (config.engine === undefined || config.token !== undefined) return undefined;
  const engine = await openPostgresEngine(config.engine.url, { log }).catch((error: unknown) => {
    throw error instanceof EngineRefused ? new CannotStart(error.message) : error;
  });
  try {
    const [found] = await engine.load([{ store: CONTROLLER, key: TOKEN_KEY }]);
    return found?.bytes;
  } finally {
    await engine.close();
  }
}
