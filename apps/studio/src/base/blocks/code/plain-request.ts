/** The block *HTTP request* with its ports of 1.1.0. More ports would be open to a DAG's callers. */
import type { Cloud } from './block-cloud.ts';
import { send } from './send.ts';

// Sends the request. The result is the body of the response.
export default (
  url: string,
  method: string,
  body: unknown = undefined,
  cloud: Cloud,
): Promise<unknown> => send(url, method, new Headers(), body, cloud);
