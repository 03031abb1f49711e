// What the node after two branches reads of a key that both have written.
import { expect, test } from 'vitest';
import {
  alarmsIn,
  answered,
  begins,
  commits,
  counter,
  dotted,
  joined,
  reads,
  rests,
  writes,
} from '../testkit/small-history.ts';

const after = (left, right, read, before = []) =>
  alarmsIn([before, begins('i'), writes('i.f', left), writes('i.g', right), read, answered('i')]);

test('[FAN1] a merge wins over a delete that found no merged value', () => {
  const [merge, gone] = [counter({ a: 1 }, { a: 1 }), dotted(null, 'b 1')];
  const both = joined(merge, gone);
  expect(after(merge, gone, reads('i.h', both, '1'))).toEqual([]);
  expect(after(merge, gone, reads('i.h', both, undefined))).toEqual(['wrong-value']);
  expect(after(merge, gone, reads('i.h', gone, undefined))).toEqual(['own-write-lost']);
});

test('[FAN1] a delete of a merged value wins over a merge into it', () => {
  const before = commits('old', counter({ a: 1 }, { a: 1 }));
  const [merge, gone] = [counter({ a: 1, b: 1 }, { a: 1, b: 1 }), counter({}, { a: 1, c: 1 }, 5)];
  expect(after(merge, gone, reads('i.h', joined(merge, gone), undefined), before)).toEqual([]);
  expect(after(merge, gone, reads('i.h', merge, '2'), before)).toEqual(['own-write-lost']);
  const revived = { ...merge, epoch: 5 };
  expect(after(merge, gone, reads('i.h', revived, '2'), before)).toEqual(['own-write-lost']);
});

test('[FAN1] the losing delete hides no text that others have put since they deleted the merge', () => {
  const [merge, gone] = [counter({ a: 1 }, { a: 1 }), dotted(null, 'b 1')];
  const reset = counter({}, { c: 1 }, 5);
  const text = joined(dotted('"text"', 'd 1', { c: 1 }), reset);
  const others = [commits('reset', reset), commits('text', text)];
  const found = joined(text, gone, merge);
  const given = (value) => after(merge, gone, [others, reads('i.h', found, value), rests(found)]);
  expect(given('"text"')).toEqual([]);
  expect(given(undefined)).toEqual(['wrong-value']);
});

test('[FAN1] two merges are joined', () => {
  const [left, right] = [counter({ a: 1 }, { a: 1 }), counter({ b: 1 }, { b: 1 })];
  expect(after(left, right, reads('i.h', joined(left, right), '2'))).toEqual([]);
  expect(after(left, right, reads('i.h', left, '1'))).toEqual(['wrong-value']);
});

test('[FAN1] of two puts the later is returned, and a put rather than a later delete', () => {
  const [early, late, gone] = [
    dotted('"early"', 'a 1'),
    dotted('"late"', 'b 2'),
    dotted(null, 'b 2'),
  ];
  expect(after(early, late, reads('i.h', joined(early, late), '"late"'))).toEqual([]);
  expect(after(early, late, reads('i.h', joined(early, late), '"early"'))).toEqual(['wrong-value']);
  expect(after(early, gone, reads('i.h', joined(early, gone), '"early"'))).toEqual([]);
  expect(after(early, gone, reads('i.h', joined(early, gone), undefined))).toEqual(['wrong-value']);
});

test('[FAN1] a put and a merge do not commit together', () => {
  const [put, merge] = [dotted('"text"', 'a 1'), counter({ b: 1 }, { b: 1 })];
  const both = [begins('i'), writes('i.f', put), writes('i.g', merge)];
  expect(alarmsIn([both, answered('i', 'lattice-mismatch')])).toEqual([]);
  expect(alarmsIn([both, reads('i.h', put, '"text"'), answered('i')])).toEqual(['own-write-lost']);
});
