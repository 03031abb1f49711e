import { expect, test } from 'vitest';
import { ExecutorStage } from '../../testkit/executor-stage.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { SignatureCache, SIGNATURES_MAX, SIGNATURES_TTL_MS } from './signature-cache.ts';

const REQUEST = { secret: 'KEY', text: 'ann' };

/** Plays the server for one executor. A signature names the state of the secrets that made it. */
function signer() {
  const stage = new ExecutorStage('w1');
  let runs = 0;
  const begin = (secretsStamp) => {
    runs += 1;
    stage.start({ secretsStamp, session: { ...stage.session, invocation: `i${runs}` } });
    const call = stage.calls.at(-1);
    return (serverStamp, request = REQUEST) => {
      let hex;
      call.request({ type: 'hmac', ...request }, ({ outcome }) => (hex = outcome.hex));
      const [asked] = stage.take('scheduler.outbound');
      if (asked === undefined) return `remembered ${hex}`;
      const outcome = { type: 'hmac', hex: serverStamp, secretsStamp: serverStamp };
      stage.executor.receive({ type: 'executor.signed', request: asked.request, outcome });
      return `asked ${hex}`;
    };
  };
  return { stage, begin };
}

test('a later run gets a remembered signature only under the same state of the secrets', () => {
  const { begin } = signer();
  const results = ['a', 'a', 'b', undefined].map((stamp) => begin(stamp)(stamp ?? 'none'));
  expect(results).toEqual(['asked a', 'remembered a', 'asked b', 'asked none']);
});

test('a signature from a machine that lags behind a rotation is not stored under the new stamp', () => {
  const { begin } = signer();
  expect([begin('new')('old'), begin('new')('new')]).toEqual(['asked old', 'asked new']);
});

test('a call that has run for a second asks the server, so that it notices a rotation', () => {
  const { stage, begin } = signer();
  const sign = begin('a');
  expect([sign('a'), sign('a')]).toEqual(['asked a', 'remembered a']);
  stage.advance(1_000);
  expect(sign('b')).toBe('asked b');
});

test.each([
  { secret: 'OTHER' },
  { text: 'anna' },
  { isBase64Encoded: true },
  { options: '{"algorithm":"sha1"}' },
])('a request that differs in %j gets its own signature', (difference) => {
  const sign = signer().begin('a');
  sign('a');
  expect(sign('a', { ...REQUEST, ...difference })).toBe('asked a');
});

test('the cache keeps no long data, and forgets everything after a minute', () => {
  const stage = new RoleStage();
  const cache = new SignatureCache(stage.ports.timers);
  const long = { secret: 'KEY', text: 'x'.repeat(300) };
  for (const request of [REQUEST, long]) cache.set('a', request, 'signed');
  expect([cache.get('a', REQUEST), cache.get('a', long)]).toEqual(['signed', undefined]);
  stage.advance(SIGNATURES_TTL_MS);
  expect(cache.get('a', REQUEST)).toBeUndefined();
});

test('a space that fills the cache evicts its own oldest signatures', () => {
  const cache = new SignatureCache(new RoleStage().ports.timers);
  const numbered = (number) => ({ secret: 'KEY', text: String(number) });
  cache.set('quiet', REQUEST, 'kept');
  for (let number = 0; number < SIGNATURES_MAX; number++) cache.set('busy', numbered(number), 'x');
  expect([
    cache.get('quiet', REQUEST),
    cache.get('busy', numbered(0)),
    cache.get('busy', numbered(1)),
  ]).toEqual(['kept', undefined, 'x']);
});
