/** A language model on loopback that speaks the chat-completions API, and streams at a model's pace. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

export const MODEL_KEY = 'sk-0123456789abcdefghij';
export const TOKENS = 40;
export const TOKEN_MS = 20;

/** Each token names its question, so that one in the wrong chat shows. */
export const tokensOf = (question: string): string[] =>
  Array.from({ length: TOKENS }, (_, at) => `${question}.${at} `);

function eventOf(delta: object, reason: 'stop' | null): string {
  const choices = [{ index: 0, delta, finish_reason: reason }];
  const head = { id: 'chatcmpl-1', object: 'chat.completion.chunk', created: 1, model: 'small' };
  return `data: ${JSON.stringify({ ...head, choices })}\n\n`;
}

async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { messages }: { messages: { content: string }[] } = JSON.parse(await text(request));
  if (request.headers.authorization !== `Bearer ${MODEL_KEY}`) {
    response.writeHead(401).end();
    return;
  }
  response.writeHead(200, { 'content-type': 'text/event-stream' }).flushHeaders();
  for (const content of tokensOf(messages[0]?.content ?? '')) {
    await sleep(TOKEN_MS);
    response.write(eventOf({ content }, null));
  }
  response.end(`${eventOf({}, 'stop')}data: [DONE]\n\n`);
}

export async function startModel(): Promise<{ readonly host: string } & Disposable> {
  const server = createServer((request, response) => void answer(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  return {
    host: `127.0.0.1:${typeof address === 'object' ? address?.port : ''}`,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
