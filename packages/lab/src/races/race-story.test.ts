import { experiment } from '@stormglass/contract/lab';
import { sentenceText } from '@stormglass/contract/text/phrases';
import { expect, test } from 'vitest';
import { raceStory } from './race-story.ts';

const shop = experiment.parse({
  stormglass: 1,
  dag: { name: 'booking', nodes: [{ id: 'reserve', function: 'reserve' }] },
  functions: [],
  arguments: { reserve: { name: 'ann' } },
  runs: [
    { name: 'again', dag: 'booking', arguments: { reserve: { name: 'ben' } } },
    { name: 'other', function: 'refill' },
  ],
});

/**
 * @param lines one access for each step, such as `main.check get seats 1`
 * @param witnessed the steps of the witnesses, in their order
 */
function tell(anomaly, lines, witnessed = lines.map((_, at) => at + 1), rest = {}) {
  const accesses = lines.map((line, at) => {
    const [, run, node, operation, key, json] = /(\w+)\.(\w+) (\w+) (\w+) ?(.*)/u.exec(line)!;
    const value = json === '' ? undefined : JSON.parse(json);
    return { step: at + 1, run, node, operation, key, value, siblings: [], attempt: 1 };
  });
  const witnesses = witnessed
    .map((step) => accesses[step - 1])
    .map((access) => ({ label: '', anomaly, access, key: access.key, value: access.value }));
  return raceStory(shop, anomaly, witnesses, {
    accesses,
    steps: lines.map(() => ({ move: { kind: 'node' }, recordsFrom: 0, recordsTo: 0 })),
    runs: ['main', 'again', 'other'].map((name) => ({ name, attempts: 1, results: {} })),
    records: [],
    keys: [],
    ...rest,
  });
}

const sale = (run, read, written) => [
  `${run}.check get seats ${read}`,
  `${run}.reserve put seats ${written}`,
];

test.each([
  [
    'writeSkew',
    [...sale('main', 1, 0), ...sale('again', 1, 0)],
    'Two runs of booking both read seats = 1, and both write seats = 0.',
  ],
  [
    'writeSkew',
    [...sale('main', 1, 0), ...sale('other', 1, 11)],
    'booking and refill both read seats = 1. One writes seats = 0, the other writes seats = 11.',
  ],
  [
    'writeSkew',
    ['main.a get n 1', 'main.a merge n -1', 'again.a get n 1', 'again.a merge n -1'],
    'Two runs of booking both read n = 1, and both merge -1 into n.',
  ],
  [
    'writeSkew',
    ['main.a get x true', 'main.a delete y', 'again.a get y true', 'again.a delete x'],
    'One run of booking reads x = true and deletes y, while another reads y = true and deletes x. Neither sees the other’s write.',
  ],
  [
    'writeSkew',
    ['main', 'again'].flatMap((run) =>
      sale(
        run,
        '{"flight":"Frankfurt to Lisbon","left":1}',
        '{"flight":"Frankfurt to Lisbon","left":0}',
      ),
    ),
    'Two runs of booking both read seats = {left:1}, and both write seats = {left:0}.',
  ],
  [
    'writeSkew',
    ['main.a list r []', 'main.a put r1 1', 'again.a list r []', 'again.a put r2 1'],
    'Two runs of booking both list no key under r. One writes r1 = 1, the other writes r2 = 1.',
  ],
  [
    'unequalReread',
    ['main.a list r []', 'main.a list r ["r1"]'],
    'In one run of booking, a lists no key under r, and then it lists ["1"] under r.',
  ],
  [
    'lostWrite',
    ['main.phone put k "a"', 'main.laptop put k "b"'],
    'phone writes k = "a" while laptop writes k = "b", and "a" is lost.',
  ],
  [
    'olderRead',
    ['main.a get k 1', 'main.a get k'],
    'In one run of booking, a reads k = 1, and then it reads the older k = nothing.',
  ],
  [
    'unequalRead',
    ['main.head get plan "free"', 'main.body get plan "pro"'],
    'In one run of booking, head reads plan = "free", and then body reads plan = "pro".',
  ],
  [
    'missedCause',
    ['other.refill put question 1', 'main.a get answer 1', 'main.a get question 0'],
    'booking reads answer = 1 and then the stale question = 0, although question = 1 came before answer was written.',
  ],
  [
    'readSkew',
    ['other.refill put b 2', 'other.refill put a 0', 'main.a get b 2', 'main.a get a 1'],
    'booking sees only part of what refill commits: b = 2 from after it, but a = 1 from before.',
  ],
])('%s: %#', (anomaly, lines, title) => {
  expect(sentenceText(tell(anomaly, lines).title)).toBe(title);
});

test('a story lists the accesses of its keys by run, and how runs and store end', () => {
  const lines = [
    'main.check get seats 1',
    'main.check get price 9',
    ...sale('again', 1, 0),
    'main.reserve put seats 0',
  ];
  const { runs, events, ending } = tell('writeSkew', lines, [1, 5, 3, 4], {
    keys: [{ key: 'seats', value: 0, siblings: [0, 0] }],
    runs: [
      { name: 'main', attempts: 1, results: { reserve: 'booked' } },
      { name: 'again', attempts: 1, results: {}, error: { detail: 'no card' } },
    ],
  });
  expect(
    events.map(({ step, run, sentence }) => `${step} ${run} ${sentenceText(sentence)}`),
  ).toEqual([
    '1 main check reads seats = 1',
    '3 again check reads seats = 1',
    '4 again reserve writes seats = 0',
    '5 main reserve writes seats = 0',
  ]);
  expect(runs.map(({ inputs, outcome }) => [inputs, sentenceText(outcome)])).toEqual([
    ['name: "ann"', 'returns "booked"'],
    ['name: "ben"', 'fails: no card'],
  ]);
  expect(sentenceText(ending)).toBe('In the end the store has 2 siblings of seats: 0, 0.');
});

test('a long story keeps its witnesses', () => {
  const lines = Array.from({ length: 30 }, (_, at) => `main.poll get k ${at === 29 ? 0 : 1}`);
  const { events } = tell('olderRead', lines, [29, 30]);
  expect(events).toHaveLength(12);
  expect(events.filter(({ isWitness }) => isWitness).map(({ step }) => step)).toEqual([29, 30]);
});
