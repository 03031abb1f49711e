/** The problem for an error without a problem document, which comes from a proxy. */
import type { Problem } from '@stormglass/contract';

const SIGN_IN = 'asks for a sign-in of its own.';
const NO_SERVER = 'cannot reach the server. Is it running?';
const OTHER = 'answered instead of the server. Check the address, and the settings of the proxy.';

const raise = (nginx: string, apache: string): string =>
  `Raise ${nginx} (nginx) or ${apache} (Apache).`;

const CAUSES: Readonly<Record<number, string>> = {
  401: SIGN_IN,
  407: SIGN_IN,
  413: `refused the size of the request. ${raise('client_max_body_size', 'LimitRequestBody')}`,
  414: `refused the length of the address. ${raise('large_client_header_buffers', 'LimitRequestLine')}`,
  502: NO_SERVER,
  503: NO_SERVER,
  504: `stopped waiting for the answer. ${raise('proxy_read_timeout', 'ProxyTimeout')}`,
};

export function proxyProblem(status: number): Problem {
  const detail = `Status ${status}: a proxy in front of Stormglass ${CAUSES[status] ?? OTHER}`;
  return status >= 502 && status <= 504
    ? { type: 'unreachable', title: 'No connection', status: 0, detail }
    : {
        type: 'unexpected-answer',
        title: 'The server sent an unexpected response',
        status,
        detail,
      };
}
