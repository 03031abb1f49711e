/**
 * The token file that came into a cluster with an imported data folder.
 */
import { CONTROLLER } from '@stormglass/runtime';
import type { Logger } from 'pino';
import { awaitEngine } from '../adapters/cluster/connections.ts';
import { untilAnswered } from '../adapters/cluster/watermarked-engine.ts';
import type { Config } from '../config/config.ts';
import type { Conditions } from '../data/conditions.ts';
import { TOKEN_KEY } from '../data/token-file.ts';

/** `undefined` without an engine, with `STORMGLASS_TOKEN`, and if no such file was imported. */
export async function loadImportedToken(
  config: Config,
  conditions: Conditions,
  log: Logger,
): Promise<Uint8Array | undefined> {
  if (config.engine === undefined || config.token !== undefined) return undefined;
  const engine = await awaitEngine(config.engine, conditions, log);
  try {
    const [found] = await untilAnswered(() => engine.load([{ store: CONTROLLER, key: TOKEN_KEY }]));
    return found?.bytes;
  } finally {
    await engine.close();
  }
}
