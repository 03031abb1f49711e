// A new text field of an event fails here, until it is masked or named as harmless.
import { eventRecord, logEntry } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { Masking } from './masking.ts';

const MARKED = 'marked9f8e7d6c5b4a';

const HARMLESS = [
  // The platform's own ids, addresses and words.
  'actor cache caller commitsAfter endedFor error etag executor expiresAt from heardFrom id incomingEtag',
  'machine method replaces replicas sendAs storage to traceparent type unmet until why worker writer',
  // The author's definitions.
  'dag fields file function index node parameter prompt settings',
  // The names of keys, of hosts and of a list's items, which the manual says are not masked.
  'after cursor family host key keys next prefix watched',
].flatMap((line) => line.split(' '));

/** A value for each text field of the schema, with the marked text in that field alone. */
function* samplesOf(schema, field = '', seen = []) {
  if (seen.includes(schema)) return;
  const inner = (one, name = field) => samplesOf(one, name, [...seen, schema]);
  const { type, shape, element, valueType, innerType, options, items, left, right } = schema.def;
  // That field has a format of its own, which `hidden-values.test.ts` of the server fills.
  if (type === 'string' && field !== 'keyedRequests') yield [field, JSON.stringify(MARKED)];
  for (const child of [innerType, left, right, ...(options ?? [])]) if (child) yield* inner(child);
  for (const child of [element, ...(items ?? [])])
    for (const [name, sample] of child ? inner(child) : []) yield [name, [sample]];
  for (const [name, sample] of valueType ? inner(valueType) : []) yield [name, { any: sample }];
  for (const [member, child] of Object.entries(shape ?? {}))
    for (const [name, sample] of inner(child, member)) yield [name, { [member]: sample }];
}

function maskingOf(kind) {
  const secret = { name: 'K', value: { ok: true, value: MARKED }, readable: true };
  const secrets = kind === 'secret' ? [secret] : [];
  const masking = new Masking({ opened: () => secrets, placeholderOf: String }, () => 0);
  if (kind === 'credential') masking.beginRun('i1', { credentials: [MARKED], bodies: false });
  return masking;
}

test.each(['secret', 'credential'])('a %s is masked in each text that is not harmless', (kind) => {
  const masking = maskingOf(kind);
  const unmasked = eventRecord.def.left.options.flatMap((schema) =>
    Array.from(samplesOf(schema)).flatMap(([field, sample]) => {
      // Without `because`, the log would make a read's sentence from fields that the sample lacks.
      const event = { because: '', ...sample, kind: schema.shape.kind.value, invocation: 'i1' };
      return masking.inEvent(logEntry(1, event)).text().includes(MARKED) ? field : [];
    }),
  );
  expect(new Set(unmasked)).toEqual(new Set(HARMLESS));
});

const SIGNED = { credentials: [MARKED], bodies: false };
const logLine = { kind: 'function.log', invocation: 'i1', text: `token ${MARKED}` };

test('the late events of a run are masked for 30 seconds, and for as long as it continues again', () => {
  let nowMs = 0;
  const masking = new Masking({ opened: () => [], placeholderOf: String }, () => nowMs);
  const isMaskedAt = (atMs) => {
    nowMs = atMs;
    const hasRuns = masking.hasRuns();
    expect(masking.inEvent(logEntry(1, logLine)).text().includes(MARKED)).toBe(!hasRuns);
    return hasRuns;
  };
  masking.beginRun('i1', SIGNED);
  masking.endRun('i1');
  expect(isMaskedAt(29_999)).toBe(true);
  masking.beginRun('i1', SIGNED);
  expect(isMaskedAt(90_000)).toBe(true);
  masking.endRun('i1');
  expect([isMaskedAt(119_999), isMaskedAt(120_000)]).toEqual([true, false]);
});

test('unrecorded bodies are left out of events, arguments and answers, of their own run only', () => {
  const masking = maskingOf('nothing');
  masking.beginRun('i1', { credentials: [], bodies: true });
  masking.beginRun('i2', { credentials: [], bodies: false });
  const body = JSON.stringify(MARKED);
  const args = new Map([['pay', new Map([['card', { value: body }]])]]);
  const recordedOf = (invocation) => [
    ...[
      { kind: 'function.started', arguments: { card: body } },
      { kind: 'function.finished', result: body },
      { kind: 'invocation.finished', result: body },
    ].map((event) => masking.inEvent(logEntry(1, { ...event, invocation })).text()),
    masking.inArguments(invocation, args).get('pay').get('card').value,
    masking.inAnswer({ invocation, results: new Map([['pay', body]]) }).results.get('pay'),
  ];
  for (const text of recordedOf('i1')) expect(text).not.toContain(MARKED);
  for (const text of recordedOf('i2')) expect(text).toContain(MARKED);
  expect(['i1', 'i2', 'i3'].map((id) => masking.dropsArguments(id, args))).toEqual([
    true,
    false,
    false,
  ]);
});

const argumentsOf = (value) => new Map([['node', new Map([['port', { value }]])]]);
const plainMasking = (...secrets) =>
  new Masking(
    { opened: () => secrets, placeholderOf: (text) => `ph-${text.length}`.padEnd(40, '0') },
    () => 0,
  );

test('a body that is too long to search for the credentials is left out', () => {
  const masking = plainMasking();
  masking.beginRun('i1', {
    credentials: Array.from({ length: 64 }, (_, at) => MARKED + at),
    bodies: false,
  });
  const bodies = [2 ** 20 - 2, 2 ** 20].map((length) => argumentsOf(`"${'x'.repeat(length)}"`));
  expect(bodies.map((args) => masking.dropsArguments('i1', args))).toEqual([false, true]);
  expect(masking.inArguments('i1', bodies[1])).toEqual(argumentsOf('"[not kept]"'));
});

test('a string that is cut inside a credential does not show its start, in any segment', () => {
  const masking = plainMasking();
  masking.beginRun('i1', SIGNED);
  const cut = `token ${MARKED.slice(0, 12)}…`;
  const { failure } = masking.inAnswer({
    invocation: 'i1',
    results: new Map(),
    failure: { detail: cut },
  });
  expect([masking.inText('i1~2', cut), failure.detail]).toEqual([
    'token [masked]…',
    'token [masked]…',
  ]);
});

test('functions get only the readable secrets, and only those are sealed and come back', () => {
  const HIDDEN = 'hidden1a2b3c4d5e6f';
  const masking = plainMasking(
    { name: 'OPEN', value: { ok: true, value: `${MARKED}$&` }, readable: true },
    { name: 'SHUT', value: { ok: true, value: HIDDEN } },
    { name: 'LOST', value: { ok: false }, readable: true },
  );
  expect([masking.readable, plainMasking().readable]).toEqual([
    new Map([['OPEN', `${MARKED}$&`]]),
    undefined,
  ]);
  const text = JSON.stringify([`${MARKED}$&`, HIDDEN]);
  const given = masking.withPlaceholders(argumentsOf(text)).get('node').get('port').value;
  expect(
    [masking.seal(text), given].map((one) => [one.includes(MARKED), one.includes(HIDDEN)]),
  ).toEqual([
    [false, true],
    [true, false],
  ]);
  expect(masking.unseal(masking.seal(text))).toBe(text);
});
