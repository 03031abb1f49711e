/**
 * A machine's connections: to the engine, and the port on which it links with the other machines.
 */
import { isIPv6 } from 'node:net';
import type { EngineStatus } from '@stormglass/control';
import {
  EngineRefused,
  MachineLinks,
  openPostgresEngine,
  type PostgresEngine,
} from '@stormglass/node';
import type { Logger } from 'pino';
import { isWildcard } from '../../config/setting-texts.ts';
import { CannotStart } from '../../config/cannot-start.ts';
import type { EngineConfig } from '../../config/config.ts';
import type { Conditions } from '../../data/conditions.ts';

const WATCH_MS = 1_000;
const NOT_REPLICATED =
  'PostgreSQL has no synchronous standby, so a failover may lose acknowledged writes. ' +
  'Set synchronous_standby_names on the primary, or ENGINE_DURABLE=yes if your provider replicates below PostgreSQL.';

export interface MachineConnections {
  readonly engine: PostgresEngine;
  readonly links: MachineLinks;
  /** `host:port`, as the other machines dial this one. */
  readonly address: string;
  readonly engineStatus: () => Omit<EngineStatus, 'saveMs'>;
  readonly close: () => Promise<void>;
}

/** Waits for a primary for any time. Throws {@link CannotStart} for what waiting cannot fix. */
export async function awaitEngine(
  { url, isDurable }: EngineConfig,
  conditions: Conditions,
  log: Logger,
): Promise<PostgresEngine> {
  const onWaiting = (finding: string): void =>
    conditions.set('engine-unreachable', `${finding} This machine keeps trying.`);
  try {
    const engine = await openPostgresEngine(url, { log, isDurable, waitMs: Infinity, onWaiting });
    conditions.set('engine-unreachable', undefined);
    return engine;
  } catch (error) {
    throw error instanceof EngineRefused ? new CannotStart(error.message) : error;
  }
}

/** Throws {@link CannotStart} with the remedy. */
export async function connectMachine(
  settings: EngineConfig,
  conditions: Conditions,
  logger: Logger,
): Promise<MachineConnections> {
  const log = logger.child({ part: 'cluster' });
  const engine = await awaitEngine(settings, conditions, log);
  const { host = engine.localAddress(), port } = settings;
  const links = await MachineLinks.listen({ host, port, log, silenceMs: settings.leaseMs }).catch(
    (error: unknown) => {
      throw new CannotStart(error instanceof Error ? error.message : String(error));
    },
  );
  const dialled = isWildcard(host) ? engine.localAddress() : host;
  const watch = (): void =>
    conditions.set(
      'engine-not-replicated',
      settings.isDurable || engine.status().isReplicated ? undefined : NOT_REPLICATED,
    );
  watch();
  const watching = setInterval(watch, WATCH_MS).unref();
  return {
    engine,
    links,
    address: settings.address ?? `${isIPv6(dialled) ? `[${dialled}]` : dialled}:${links.port}`,
    engineStatus: () => {
      const { version, standbys } = engine.status();
      return { kind: 'postgres', version, standbys };
    },
    close: async () => {
      clearInterval(watching);
      links.close();
      await engine.close();
    },
  };
}
