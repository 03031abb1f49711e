/** A request to an endpoint, as a command for a POSIX shell. Pure. */
import { quoted } from '../../base/run/form/curl-line.ts';
import { type ExampleRequest, headerLines, queryText } from './request-example.ts';

/** curl makes these itself. An example from a run has those of its caller. */
const OWN_HEADERS =
  /^(?:host|content-length|content-type|accept|accept-encoding|user-agent|connection):/u;

const word = (text: string): string => (/^[\w:/.%-]+$/u.test(text) ? text : quoted(text));

/** With spaces, at which a narrow box can break the line. */
const spaced = (value: unknown): string =>
  JSON.stringify(value, undefined, 1).replaceAll(/(,?)\n */gu, (_, comma: string) => comma && ', ');

/** @param origin absent until the server has an endpoint, and so an address for them */
export function callOf(
  origin: string | undefined,
  request: ExampleRequest,
  needsKey: boolean,
): string {
  const { method, path, query, headers, body } = request;
  const search = queryText(query);
  const rest = search === '' ? path : `${path}?${search}`;
  const address = origin === undefined ? `$ENDPOINTS_URL${word(rest)}` : word(origin + rest);
  // curl infers GET, and POST from a body. With `-X HEAD` it would wait for a body.
  const isInferred = method === (body === null ? 'GET' : 'POST');
  const option = method === 'HEAD' ? '-I ' : isInferred ? '' : `-X ${method} `;
  const isText = typeof body === 'string';
  return [
    `curl ${option}${address}`,
    ...(needsKey ? ['-H "authorization: Bearer $API_KEY"'] : []),
    ...headerLines(headers)
      .filter((line) => !OWN_HEADERS.test(line))
      .map((line) => `-H ${quoted(line)}`),
    ...(isText ? [`-H 'content-type: text/plain' --data-raw ${quoted(body)}`] : []),
    ...(isText || body === null ? [] : [`--json ${quoted(spaced(body))}`]),
  ].join(' \\\n  ');
}
