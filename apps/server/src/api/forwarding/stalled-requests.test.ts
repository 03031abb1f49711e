import { once } from 'node:events';
import Fastify from 'fastify';
import { expect, onTestFinished, test } from 'vitest';
import { privateJson, sendAnswer } from '../../http/answer.ts';
import { BodyCodec } from '../../http/body-codec.ts';
import { StalledRequests } from './stalled-requests.ts';

test('a request in flight gets 503 once storage holds the machine up, and its late answer harms nothing', async () => {
  let heldUpMs = 59;
  let looks = 0;
  const stalled = new StalledRequests(() => ((looks += 1), heldUpMs), 60);
  const work = Promise.withResolvers<string>();
  const warnings: string[] = [];
  const stream = { write: (line: string) => warnings.push(line) };
  const app = Fastify({ logger: { level: 'warn', stream } });
  app.get('/', (request, reply) => {
    void work.promise.then((text) =>
      sendAnswer(request, reply, privateJson(200, text), new BodyCodec()),
    );
  });
  app.server.on('request', (_request, response) => stalled.watch(response));
  const url = await app.listen({ host: '127.0.0.1', port: 0 });
  onTestFinished(async () => {
    stalled.close();
    await app.close();
  });

  let status: number | undefined;
  const answered = fetch(url).then((response) => ((status = response.status), response));
  await once(app.server, 'request');
  looks = 0;
  await expect.poll(() => looks).toBeGreaterThan(90);
  expect(status).toBeUndefined();
  heldUpMs = 60;
  expect(await (await answered).text()).toContain('may still take effect');
  expect(status).toBe(503);
  heldUpMs = 0;
  work.resolve('done');
  expect(await (await fetch(url)).json()).toBe('done');
  expect(warnings).toEqual([]);
});
