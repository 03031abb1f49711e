// How a request judges its answer, and how it pauses.
import { expect, test } from 'vitest';
import { playRequest } from '../kinds/request/run.ts';

let runs = 0;

/** The service gives these answers in turn. */
async function post(answers: Response[], settings: object = {}) {
  const [pauses, sent]: [number[], RequestInit[]] = [[], []];
  const cloud = {
    invocation: { id: `run${(runs += 1)}`, key: 'key' },
    sleep: async (ms: number) => void pauses.push(Math.round(ms / 1_000)),
  };
  const sender = async (_url: string, request: RequestInit) => (
    sent.push(request),
    answers.shift()
  );
  const form = {
    block: 'request',
    method: 'POST',
    url: 'https://api.example/',
    body: {},
    ...settings,
  };
  const outcome = await playRequest(form, { cloud, sender, results: new Map() }).catch(
    (error: Error) => error.message,
  );
  return { outcome, pauses, sent };
}

const tooMany = (headers: HeadersInit = {}) => new Response('', { status: 429, headers });

test.each([
  [{ ok: false, error: 'not_in_channel' }, {}, 'not_in_channel'],
  [{ success: false }, {}, '{"success":false}'],
  [{ errors: [{ message: 'No such field' }] }, {}, 'No such field'],
  [{ data: { create: null }, errors: [{ message: 'Denied' }] }, {}, 'Denied'],
  [{ data: { create: 1 }, errors: [{ message: 'Slow' }] }, {}, undefined],
  [{ created: 3, errors: ['Row 4 was skipped'] }, {}, undefined],
  [{ total_created: 0, errors: [{ message: 'No row fits' }] }, {}, 'No row fits'],
  [{ ok: true, errors: [] }, {}, undefined],
  [{ ok: false }, { acceptsRefusals: true }, undefined],
  [{ status: 'error', message: 'Full' }, { failsIf: { field: ['status'], is: 'error' } }, 'Full'],
  [{ status: 'sent' }, { failsIf: { field: ['status'], is: 'error' } }, undefined],
  [{ errcode: 7 }, { failsIf: { field: ['errcode'], is: '' } }, '{"errcode":7}'],
  [{ errcode: 0 }, { failsIf: { field: ['errcode'], is: '' } }, undefined],
])('the body %j with %j is refused as %s', async (body, settings, reason) => {
  const { outcome } = await post([Response.json(body)], settings);
  expect(outcome).toEqual(reason === undefined ? body : `The service refused: ${reason}`);
});

test('a 429 is repeated with the same key, after the pause that it names or a growing one', async () => {
  const dated = {
    date: 'Tue, 05 Jan 2027 10:00:00 GMT',
    'retry-after': 'Tue, 05 Jan 2027 10:00:05 GMT',
  };
  const { outcome, pauses, sent } = await post([
    tooMany(),
    tooMany(),
    tooMany({ 'retry-after': '3' }),
    tooMany(dated),
    Response.json(1),
  ]);
  expect([outcome, pauses]).toEqual([1, [1, 2, 3, 5]]);
  expect(new Set(sent.map(({ headers }) => headers.get('idempotency-key')))).toEqual(
    new Set(['key']),
  );
});

test('a pause that outlasts the time limit is named, and not begun', async () => {
  const answers = () => [tooMany({ 'retry-after': '30' }), Response.json(1)];
  expect(await post(answers())).toMatchObject({
    outcome: expect.stringContaining('a pause of 30 s'),
    pauses: [],
  });
  expect(await post(answers(), { timeLimitMs: 60_000 })).toMatchObject({
    outcome: 1,
    pauses: [30],
  });
});
