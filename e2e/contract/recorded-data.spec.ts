/**
 * A data folder of format 2 opens whole. It was recorded by `kill -9` while a commit of 3,000 keys was half
 * merged, so it has a commit record in parts and dependency records beside ordinary and deleted keys. A
 * recording is never made anew: a later format gets one of its own.
 */
import { join } from 'node:path';
import { ApiClient } from '../api-client.ts';
import { expect, test } from '../contract-fixture.ts';
import { ServerProcess } from '../server-process.ts';

test('a data folder of format 2 opens, and its interrupted commit is completed', async () => {
  const server = await ServerProcess.start({
    dataArchive: join(import.meta.dirname, 'recorded-data/format-2.tar.gz'),
  });
  try {
    const api = new ApiClient(server.url);
    expect((await api.key('text')).value).toEqual({ greeting: 'grüß dich' });
    expect((await api.key('tags')).value).toEqual(['a', 'b']);
    expect((await api.get('/api/v1/keys/deleted')).status).toBe(404);
    expect((await api.invokeFunction('count', {})).body.result).toBe(3);
    const filled = await api.invokeFunction('filled', {}, { consistency: 'causal' });
    expect(filled.body.result).toBe(3_000);
  } finally {
    await server.dispose();
  }
});
