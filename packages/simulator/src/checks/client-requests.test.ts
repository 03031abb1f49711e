// The rules for clients' gets, scans and writes, each with a history that keeps it and one that breaks it.
import { expect, test } from 'vitest';
import {
  acknowledged,
  alarmsIn,
  answered,
  arrives,
  asks,
  begins,
  commits,
  counter,
  dotted,
  gets,
  got,
  puts,
  restarts,
  rests,
  scans,
  stamped,
  writes,
} from '../testkit/small-history.ts';

const [valueOne, valueTwo] = [stamped('"one"', 1), stamped('"two"', 2)];
const [once, twice] = [counter({ a: 1 }, { a: 1 }), counter({ a: 1, b: 1 }, { a: 1, b: 1 })];

test.each([gets, scans])(
  '[REQ1] a read includes each commit that was answered before it',
  (reads) => {
    const added = [commits('i', once), commits('j', counter({ b: 1 }, { b: 1 }))];
    expect(alarmsIn([added, reads(1, twice)])).toEqual([]);
    expect(alarmsIn([added, reads(1, once)])).toEqual(['stale-get']);
    expect(alarmsIn([added, reads(1)])).toEqual(['stale-get']);
  },
);

test('[REQ1] a read need not include a commit that is answered while it is in progress', () => {
  const running = [begins('i'), writes('i', once)];
  expect(alarmsIn([running, asks(1), answered('i'), got(1)])).toEqual([]);
  expect(alarmsIn([running, answered('i'), asks(1), got(1)])).toEqual(['stale-get']);
});

test('[REQ1] a read includes what was flushed, put, deleted or read before it', () => {
  const flush = { kind: 'flush', atUs: 0, invocation: 'i', attempt: 1, node: 'f' };
  const running = [begins('i'), writes('i', once)];
  expect(alarmsIn([running, { ...flush, isDone: false }, gets(1)])).toEqual([]);
  expect(alarmsIn([running, { ...flush, isDone: true }, gets(1)])).toEqual(['stale-get']);
  expect(alarmsIn([running, gets(1), scans(2, once)])).toEqual([]);
  expect(alarmsIn([running, scans(1, once), gets(2)])).toEqual(['stale-get']);
  expect(alarmsIn([puts(1, valueOne), puts(2, valueTwo), gets(3, valueOne)])).toEqual([
    'stale-get',
  ]);
  expect(alarmsIn([puts(1, valueOne), puts(2, stamped(null, 2)), scans(3, valueOne)])).toEqual([
    'stale-get',
  ]);
});

test('[REQ1] two invocations that each delete a key and give it another kind may leave it deleted', () => {
  const [noRegister, noCounter] = [stamped(null, 3), counter({}, { b: 1 }, 2)];
  const reuses = (id, deleted, made) => [
    begins(id),
    writes(id, deleted),
    writes(id, { ...made, tombstones: [deleted] }),
    answered(id),
  ];
  const [toCounter, toRegister] = [reuses('i', noRegister, once), reuses('j', noCounter, valueTwo)];
  expect(alarmsIn([toCounter, toRegister, scans(1)])).toEqual([]);
  expect(alarmsIn([toCounter, scans(1)])).toEqual(['stale-get']);
});

test('[REQ1] after a start a read includes what storage held, and nothing that this had replaced', () => {
  const before = [puts(1, valueOne), puts(2, valueTwo), restarts(valueTwo)];
  expect(alarmsIn([before, gets(3, valueTwo)])).toEqual([]);
  expect(alarmsIn([before, gets(3)])).toEqual(['stale-get']);
  expect(alarmsIn([before, scans(3)])).toEqual(['stale-get']);
  const gone = stamped(null, 2);
  const deleted = [puts(1, valueOne), puts(2, gone), restarts(gone)];
  expect(alarmsIn([deleted, gets(3)])).toEqual([]);
  expect(alarmsIn([deleted, gets(3, valueOne)])).toEqual(['stale-get']);
});

test.each(['version-conflict', 'lattice-mismatch', 'storage-full'])(
  '[REQ2] a put that is refused with %s is seen by nobody, although a later version covers it',
  (failure) => {
    const refused = puts(1, valueOne, { failure });
    expect(alarmsIn([refused, gets(2), puts(3, valueTwo), rests(valueTwo)])).toEqual([]);
    expect(alarmsIn([refused, gets(2, valueOne), puts(3, valueTwo), rests(valueTwo)])).toEqual([
      'failed-read',
    ]);
    expect(alarmsIn([refused, rests(valueOne)])).toEqual(['resurrected']);
    const sentLater = [
      asks(1, valueOne),
      acknowledged(1, valueOne, { failure }),
      arrives(valueOne),
    ];
    expect(alarmsIn([sentLater, rests(valueOne)])).toEqual(['resurrected']);
  },
);

test('[REQ2] a client gets no value of a failed invocation, and none that nobody wrote', () => {
  const put = dotted('"x"', 'a 1');
  expect(alarmsIn([commits('i', put), gets(1, put)])).toEqual([]);
  expect(alarmsIn([commits('i', put, 'function-error'), gets(1, put)])).toEqual(['failed-read']);
  expect(alarmsIn([scans(1, put)])).toEqual(['thin-air']);
});

test('[REQ2] an unanswered attempt may have committed, unless its commit was refused', () => {
  const put = dotted('"x"', 'a 1');
  const unanswered = [begins('i'), writes('i', put)];
  const refused = { kind: 'commit-refused', atUs: 0, invocation: 'i', attempt: 1 };
  const clients = [[{ do: 'invoke', invocation: 'i', dag: 'fan-in', level: 'causal' }]];
  const lost = { kind: 'unanswered', atUs: 0, invocation: 'i', client: 0, why: 'server-lost' };
  expect(alarmsIn([unanswered, lost, gets(1, put)], { clients })).toEqual([]);
  expect(alarmsIn([unanswered, refused, lost, gets(1, put)], { clients })).toEqual(['failed-read']);
});

test('[REQ3] an acknowledged put survives a start, on whichever side of it the answer falls', () => {
  const [sent, answer] = [[asks(1, valueOne), arrives(valueOne)], acknowledged(1, valueOne)];
  expect(alarmsIn([sent, restarts(valueOne), answer, rests(valueOne)])).toEqual([]);
  expect(alarmsIn([sent, answer, restarts(), rests('absent')])).toEqual(['lost-write']);
  expect(alarmsIn([sent, restarts(), answer, rests('absent')])).toEqual(['lost-write']);
});

test('[REQ3] a put that no storage node has received is not acknowledged', () => {
  expect(alarmsIn([asks(1, valueOne), acknowledged(1, valueOne)])).toEqual(['lost-write']);
});
