/**
 * One server on loopback that answers as DynamoDB, S3, OpenAI, Anthropic, Stripe and Supabase do, and
 * echoes the rest.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';

export const REGION = 'eu-north-1';
export const API_KEY = 'key-of-the-test';

type Answer = readonly [status: number, type: string, body: string];

const json = (value: unknown, status = 200): Answer => [
  status,
  'application/json',
  JSON.stringify(value),
];
const xml = (body: string, status = 200): Answer => [status, 'application/xml', body];

function dynamoDb(stored: Map<string, string>, target: string, body: string): Answer {
  const { Item, Key }: { Item?: { id: unknown }; Key?: { id: unknown } } = JSON.parse(body);
  if (target.endsWith('.PutItem')) stored.set(JSON.stringify(Item?.id), JSON.stringify({ Item }));
  return [200, 'application/x-amz-json-1.0', stored.get(JSON.stringify(Key?.id)) ?? '{}'];
}

function s3(stored: Map<string, string>, method: string, path: string, body: string): Answer {
  if (method === 'PUT') {
    stored.set(path, body);
    return xml('');
  }
  if (path.endsWith('/')) {
    const keys = [...stored.keys()].filter((key) => key.startsWith(path));
    const contents = keys.map((key) => `<Contents><Key>${key.slice(path.length)}</Key></Contents>`);
    return xml(`<ListBucketResult>${contents.join('')}</ListBucketResult>`);
  }
  const found = stored.get(path);
  return found === undefined
    ? xml('<Error><Code>NoSuchKey</Code></Error>', 404)
    : [200, 'text/plain', found];
}

function openAi(body: string): Answer {
  const { messages, stream }: { messages: { content: string }[]; stream?: true } = JSON.parse(body);
  const content = messages[0]?.content.toUpperCase() ?? '';
  if (stream === undefined) return json({ choices: [{ message: { content } }] });
  const events = content.split('').map((character, at) => {
    const choice = {
      delta: { content: character },
      finish_reason: at === content.length - 1 ? 'stop' : null,
    };
    return JSON.stringify({ choices: [choice] });
  });
  return [
    200,
    'text/event-stream',
    [...events, '[DONE]'].map((data) => `data: ${data}\n\n`).join(''),
  ];
}

function anthropic(): Answer {
  const deltas = ['H', 'I'].map((one) => ({ index: 0, delta: { type: 'text_delta', text: one } }));
  const type = 'content_block_delta';
  const events = deltas.map(
    (delta) => `event: ${type}\ndata: ${JSON.stringify({ type, ...delta })}\n\n`,
  );
  return [200, 'text/event-stream', events.join('')];
}

function answerOf(stored: Map<string, string>, request: IncomingMessage, body: string): Answer {
  const { method = '', headers } = request;
  const { pathname, search } = new URL(request.url ?? '', 'http://mock');
  const authorization = headers.authorization ?? '';
  if (pathname === '/echo') return json({ method, search, body, type: headers['content-type'] });
  const service = new RegExp(`Credential=${API_KEY}/\\d+/${REGION}/(\\w+)/`, 'u').exec(
    authorization,
  )?.[1];
  if (service === 'dynamodb') return dynamoDb(stored, String(headers['x-amz-target']), body);
  if (service === 's3') return s3(stored, method, pathname, body);
  if (authorization !== `Bearer ${API_KEY}`)
    return json({ message: `Refused: ${authorization}` }, 403);
  if (pathname === '/chat/completions') return openAi(body);
  if (pathname === '/v1/messages') return anthropic();
  if (pathname === '/v1/customers') return json(Object.fromEntries(new URLSearchParams(body)));
  return pathname === '/rest/v1/teas' ? json([{ search }]) : json({}, 404);
}

export async function startMockServices() {
  const stored = new Map<string, string>();
  /** By `X-Stream`, the rest of an event stream. A function that has received its first event asks for it. */
  const held = new Map<string, () => void>();
  const server = createServer((request, response) => {
    void text(request).then((given) => {
      const [status, type, body] = answerOf(stored, request, given);
      const isEcho = request.url?.startsWith('/echo') === true;
      response.writeHead(status, {
        'content-type': type,
        ...(isEcho && { 'content-encoding': 'gzip' }),
      });
      const name = String(request.headers['x-stream']);
      if (type !== 'text/event-stream' || !('x-stream' in request.headers)) {
        held.get(request.url?.replace('/echo?go=', '') ?? '')?.();
        return response.end(isEcho ? gzipSync(body) : body);
      }
      const cut = body.indexOf('\n\n') + 2;
      held.set(name, () => response.end(body.slice(cut)));
      return response.write(body.slice(0, cut));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  const port = typeof address === 'object' ? address?.port : undefined;
  return { host: `127.0.0.1:${port}`, close: () => server.close().closeAllConnections() };
}
