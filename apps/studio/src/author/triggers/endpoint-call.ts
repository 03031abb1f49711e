/** A request to an endpoint, as a command for a POSIX shell. Pure. */
import { quoted } from '../../base/run/form/curl-line.ts';
import { type ExampleRequest, headerLines, queryText } from '../inputs/request-example.ts';

/** curl makes these itself. An example from a run has those of its caller. */
const OWN_HEADERS =
  /^(?:host|content-length|content-type|accept|accept-encoding|user-agent|connection):/u;

/** @param origin absent until the server has an endpoint, and so an address for them */
export function callOf(
  origin: string | undefined,
  request: ExampleRequest,
  needsKey: boolean,
): string {
  const { method, path, query, headers, body } = request;
  const search = queryText(query);
  const rest = search === '' ? path : `${path}?${search}`;
  const address = origin === undefined ? `"$ENDPOINTS_URL"${quoted(rest)}` : quoted(origin + rest);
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
    ...(body === null
      ? []
      : [
          `-H 'content-type: ${isText ? 'text/plain' : 'application/json'}'`,
          isText ? `--data-raw ${quoted(body)}` : `-d ${quoted(JSON.stringify(body))}`,
        ]),
  ].join(' \\\n  ');
}
