import type { IncomingHttpHeaders } from 'node:http';
import type { Result } from '@stormglass/core';

/** The endpoints' port, as the services of a space see it. */
export interface EndpointsAccess {
  /** Opens the port on every machine. Call it before saving what needs the port, and save only on success. */
  readonly open: () => Promise<Result<undefined>>;
  /** For a start that finds an endpoint or API key. A port that is taken is logged, and tried again. */
  readonly reopen: () => Promise<void>;
  /** Where the sender of this request to the API has the space's endpoints, without a last slash. */
  readonly urlOf: (headers: IncomingHttpHeaders) => string;
}
