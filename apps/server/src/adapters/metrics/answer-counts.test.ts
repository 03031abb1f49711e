import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { AnswerCounts } from './answer-counts.ts';

/** Answers with the status that the request's query names. */
async function startServer() {
  const server = createServer((request, response) => {
    response.writeHead(Number(request.url.split('?')[1])).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const ask = async (...paths) => {
    for (const path of paths) await fetch(`http://127.0.0.1:${server.address().port}${path}`);
  };
  return { server, ask };
}

test('answers are counted by interface and status, without probes and forwarded requests', async () => {
  const answers = new AnswerCounts();
  const [api, endpoints, tunnelled] = [
    await startServer(),
    await startServer(),
    await startServer(),
  ];
  answers.watchApi(api.server);
  answers.watchEndpoints(endpoints.server);
  answers.watchApi(tunnelled.server.on('connection', (socket) => answers.leaveOut(socket)));
  await tunnelled.ask('/api/v1/keys?503');
  await api.ask('/readyz?503', '/metrics?200', '/api/v1/keys?503', '/api/v1/keys?404');
  await endpoints.ask(
    '/readyz?507',
    '/2015-03-31/functions?429',
    '/s/ann/2015-03-31/functions?429',
  );
  expect(answers.read().match(/\{.*\} [1-9]/gu)).toEqual([
    '{interface="api",status="503"} 1',
    '{interface="api",status="404"} 1',
    '{interface="endpoint",status="507"} 1',
    '{interface="lambda",status="429"} 2',
  ]);
});
