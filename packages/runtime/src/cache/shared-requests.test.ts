// The misses of one get, which share a request for each storage node.
import { expect, test } from 'vitest';
import { FETCHES_AT_ONCE_MAX, REQUEST_RETRY_MS } from '../limits.ts';
import { keysOfGet } from '../protocol/get-keys.ts';
import { CacheStage, causal } from '../testkit/cache-stage.ts';

const ring = { nodes: ['s1', 's2'], ownerOf: (_: string, key: string) => `s${key.charAt(0)}` };

const asked = (stage: CacheStage) =>
  stage.sent.flatMap(({ to, message }) =>
    message.type === 'storage.get' ? `${to} ${keysOfGet(message).join(' ')}` : [],
  );

test.each(['lww', 'causal'] as const)('[CACHE44] %s: one request for each node', (level) => {
  const stage = new CacheStage({ ring });
  stage.get(stage.session(level), '1a', '2a', '1b', '1a', '2b');
  expect(asked(stage)).toEqual(['storage/s1 1a 1b', 'storage/s2 2a 2b']);
  for (const { request, key, moreKeys = [] } of stage.take('storage.get')) {
    const [first, ...more] = [key, ...moreKeys].map((readKey) => ({
      key: readKey,
      found: causal(readKey, [readKey, 1]),
    }));
    const header = { request, from: '', keyspace: 'user' } as const;
    stage.cache.receive({ type: 'storage.get-result', ...header, ...first!, more });
  }
  expect(stage.values()).toEqual(['"1a"', '"2a"', '"1b"', '"1a"', '"2b"']);
});

test('[CACHE44] a retry names only the unanswered keys, and the retries stop when the last one is answered', () => {
  const stage = new CacheStage({ ring });
  stage.get(stage.session('lww'), '1a', '1b', '1c');
  stage.reply(stage.takeFetches()[1]!, 'absent');
  stage.advance(REQUEST_RETRY_MS);
  stage.cache.receive({ type: 'storage.moved', nodes: ['s1'] });
  expect(asked(stage)).toEqual(['storage/s1 1a 1c', 'storage/s1 1a 1c']);
  for (const fetch of stage.takeFetches()) stage.reply(fetch, 'absent');
  expect(stage.take('cache.get-result')).toHaveLength(1);
  stage.advance(REQUEST_RETRY_MS);
  expect(asked(stage)).toEqual([]);
});

test('[CACHE44] the queued fetches for which a reply makes room share a request, too', () => {
  const stage = new CacheStage({ ring });
  const keys = Array.from({ length: FETCHES_AT_ONCE_MAX + 2 }, (_, index) => `1k${index}`);
  stage.get(stage.session('lww'), ...keys);
  const [{ request } = { request: 0 }] = stage.take('storage.get');
  const [first, ...more] = keys.slice(0, 2).map((key) => ({ key, found: 'absent' as const }));
  const header = { request, from: '', keyspace: 'user' } as const;
  stage.cache.receive({ type: 'storage.get-result', ...header, ...first!, more });
  expect(asked(stage)).toEqual([`storage/s1 ${keys.at(-1)} ${keys.at(-2)}`]);
});
