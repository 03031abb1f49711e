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
  'dag fields file function index node parameter prompt',
  // The names of keys, of hosts and of a list's items, which the manual says are not masked.
  'after cursor family host key keys prefix watched',
].flatMap((line) => line.split(' '));

/** A value for each text field of the schema, with the marked text in that field alone. */
function* samplesOf(schema, field = '', seen = []) {
  if (seen.includes(schema)) return;
  const inner = (one, name = field) => samplesOf(one, name, [...seen, schema]);
  const { type, shape, element, valueType, innerType, options, items, left, right } = schema.def;
  // That field has a format of its own, which `hidden-values.test.ts` of the server fills.
  if (type === 'string' && field !== 'keyedRequests') yield [field, JSON.stringify(MARKED)];
  for (const one of [innerType, left, right, ...(options ?? [])]) if (one) yield* inner(one);
  for (const one of [element, ...(items ?? [])])
    for (const [name, sample] of one ? inner(one) : []) yield [name, [sample]];
  for (const [name, sample] of valueType ? inner(valueType) : []) yield [name, { any: sample }];
  for (const [member, one] of Object.entries(shape ?? {}))
    for (const [name, sample] of inner(one, member)) yield [name, { [member]: sample }];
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
