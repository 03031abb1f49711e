import type { Result } from '@stormglass/core';

/** The network port of the HTTP endpoints. */
export interface Endpoints {
  /** Opens the port on every machine. Call it before saving what needs the port, and save only on success. */
  readonly open: () => Promise<Result<undefined>>;
  /** For a start that finds an endpoint or API key. A port that is taken is logged, and tried again. */
  readonly reopen: () => Promise<void>;
  /** Where the space's endpoints are for a caller of whom nothing is known. A server in memory has none. */
  readonly urlOf?: (headers: Record<string, never>) => string;
}
