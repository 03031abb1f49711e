/** The problem for an error that has no problem document, and so comes from a proxy and not from the server. */
import type { Problem } from '@stormglass/contract';

const CAUSES: Readonly<Record<number, string>> = {
  401: 'asks for a sign-in of its own',
  407: 'asks for a sign-in of its own',
  413: 'refused the size of the request. Raise its limit (nginx: client_max_body_size)',
  414: 'refused the length of the address. Raise its limit (nginx: large_client_header_buffers)',
  502: 'cannot reach the server. Is it running?',
  503: 'cannot reach the server. Is it running?',
  504: 'stopped waiting for the answer. Raise its time-out (nginx: proxy_read_timeout)',
};

export function proxyProblem(status: number): Problem {
  const cause =
    CAUSES[status] ?? 'answered in its place. Check the address and the proxy’s settings';
  const detail = `Status ${status}: a proxy in front of Stormglass ${cause}${cause.endsWith('?') ? '' : '.'}`;
  return status >= 502 && status <= 504
    ? { type: 'unreachable', title: 'No connection', status: 0, detail }
    : { type: 'unexpected-answer', title: 'The server answered something else', status, detail };
}
