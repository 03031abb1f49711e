import type { IncomingHttpHeaders } from 'node:http';
import type { Endpoints } from '@stormglass/control';

/** The endpoints' port, as the routes see it. */
export interface EndpointsAccess extends Endpoints {
  /** Where the sender of this request to the API has the space's endpoints, without a last slash. */
  readonly urlOf: (headers: IncomingHttpHeaders) => string;
  /** `ENDPOINTS_URL`, if it is set. */
  readonly statedUrl?: string | undefined;
  /** Call for each link. Gives a warning if others reach this server, but not that link. */
  readonly warnOfLink?: () => string | undefined;
}
