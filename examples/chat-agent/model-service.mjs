// A made-up model with the chat-completions API. The tests call it in memory, and
// `node model-service.mjs` serves it.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

export const MODEL_KEY = 'made-up-model-key';

/** Text, or the tools to call. */
function replyTo({ role, content }) {
  if (role === 'tool') return `The shop says: ${content}`;
  const orders = [...content.matchAll(/(\d+) (tea|pot|samovar)/gu)];
  if (orders.length > 0)
    return orders.map(([, count, item]) => ['place_order', { item, count: Number(count) }]);
  if (/price|cost/iu.test(content)) return [['list_prices', {}]];
  return `You said "${content}". Ask me for prices, or order 2 tea.`;
}

function* eventsOf(reply) {
  const event = (delta, reason = null) =>
    `data: ${JSON.stringify({ choices: [{ index: 0, delta, finish_reason: reason }] })}\n\n`;
  const isText = typeof reply === 'string';
  if (isText) for (const content of reply.split(/(?= )/u)) yield event({ content });
  else
    for (const [index, [name, values]] of reply.entries()) {
      const call = { index, id: `call_${index}`, type: 'function', function: { name } };
      yield event({ tool_calls: [call] });
      for (const part of JSON.stringify(values).split(/(?=:)/u))
        yield event({ tool_calls: [{ index, function: { arguments: part } }] });
    }
  yield `${event({}, isText ? 'stop' : 'tool_calls')}data: [DONE]\n\n`;
}

/** Like real servers, it refuses a conversation in which a result does not follow its call. */
function isInOrder(messages) {
  let open = [];
  for (const { tool_call_id: id, tool_calls: calls = [] } of messages) {
    if (open.shift() !== id) return false;
    open = [...open, ...calls.map((call) => call.id)];
  }
  return open.length === 0;
}

/** The status, and the chunks of the body. */
export function complete(authorization, { messages }) {
  if (authorization !== `Bearer ${MODEL_KEY}`) return { status: 401, chunks: ['Wrong key.'] };
  if (!isInOrder(messages)) return { status: 400, chunks: ['A tool call lacks its result.'] };
  return { status: 200, chunks: [...eventsOf(replyTo(messages.at(-1)))] };
}

/** @param pause is awaited after each chunk. If it rejects, the connection breaks. */
export function serve(port, pause = () => setTimeout(60)) {
  return createServer(async (incoming, outgoing) => {
    try {
      const body = JSON.parse(await text(incoming));
      const { status, chunks } = complete(incoming.headers.authorization, body);
      outgoing.writeHead(status, {
        'content-type': status === 200 ? 'text/event-stream' : 'text/plain',
      });
      for (const chunk of chunks) {
        outgoing.write(chunk);
        await pause();
      }
      outgoing.end();
    } catch {
      outgoing.destroy();
    }
  }).listen(port, '127.0.0.1');
}

if (process.argv[1]?.endsWith('model-service.mjs')) serve(4800);
