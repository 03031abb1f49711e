/** A chat without a platform: the generator in `SOURCE` runs in the route, and each value is an event. */
import { importSource } from '../harness/packages.ts';
import { app, listen } from './serve.ts';

type Chat = (question: string) => AsyncIterable<string>;

const chat = await importSource<Chat>(process.env['SOURCE'] ?? '');

app.get<{ Querystring: { question: string } }>('/chat', async ({ query }, reply) => {
  const response = reply.hijack().raw.writeHead(200, { 'content-type': 'text/event-stream' });
  try {
    for await (const token of chat(query.question))
      response.write(`data: ${JSON.stringify(token)}\n\n`);
    response.end('event: end\ndata: null\n\n');
  } catch (error) {
    response.end(`event: error\ndata: ${JSON.stringify(String(error))}\n\n`);
  }
});

await listen();
