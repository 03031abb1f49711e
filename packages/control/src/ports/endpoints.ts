import type { Result } from '@stormglass/core';

/** The network port of the HTTP endpoints. */
export interface Endpoints {
  /**
   * Opens the port on every machine. Call it before saving anything that needs the port, and save only on
   * success.
   */
  readonly open: () => Promise<Result<undefined>>;
  /** Call at startup if an endpoint or API key exists. If the port is in use, logs that and retries. */
  readonly reopen: () => Promise<void>;
  /**
   * The URL of the space's endpoints, for a caller about whom nothing is known. Absent on an in-memory
   * server.
   */
  readonly urlOf?: (headers: Record<string, never>) => string;
}
