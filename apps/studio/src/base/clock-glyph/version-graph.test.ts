import { expect, test } from 'vitest';
import { columnsOf, shownCardsOf } from './picture-layout.ts';
import { type GraphWrite, newestIn, placeWrites, writerOfCard } from './version-graph.ts';

const graphOf = (writes: readonly GraphWrite[]) =>
  placeWrites(writes).map(
    ({ write, column, parents }) =>
      `${column} ${write.id}<${parents.map((parent) => parent.write.id).join('')}`,
  );
const diamond = [
  { id: 'a', version: { A: 7, B: 4, C: 2, lww: 5 } },
  { id: 'b', version: { A: 8, B: 4, C: 2, lww: 5 } },
  { id: 'c', version: { A: 7, B: 5, C: 2, lww: 5 } },
  { id: 'd', version: { A: 9, B: 5, C: 2, lww: 5 } },
];
const tagged = (id: string, lww: number, read?: number): GraphWrite => ({
  id,
  version: { lww },
  read: read === undefined ? undefined : { lww: read },
});

test('concurrent writes share a column, in whatever order they were committed', () => {
  expect(graphOf(diamond)).toEqual(['0 a<', '1 b<a', '1 c<a', '2 d<bc']);
  expect(graphOf(diamond.toReversed())).toEqual(['0 a<', '1 c<a', '1 b<a', '2 d<cb']);
});

test('at last writer wins an arrow leads from what the run read, and from nothing else', () => {
  const writes = [tagged('a', 1), tagged('b', 2, 1), tagged('c', 3, 1), tagged('d', 4, 3)];
  expect(graphOf(writes)).toEqual(['0 a<', '1 b<a', '1 c<a', '2 d<c']);
  expect(graphOf(writes.slice(1))).toEqual(['0 b<', '0 c<', '1 d<c']);
  expect(graphOf([tagged('a', 1), tagged('d', 4, 3)])).toEqual(['0 a<', '1 d<']);
});

test('blind writes at last writer wins are not called concurrent', () => {
  expect(graphOf([tagged('a', 1), tagged('b', 2)])).toEqual(['0 a<', '1 b<']);
});

test('the writer of a card follows from the writes that it saw, if they are known', () => {
  expect(placeWrites(diamond).map(writerOfCard)).toEqual([undefined, 'A', 'B', 'A']);
});

test('a copy with siblings holds each of them', () => {
  const held = newestIn(placeWrites(diamond), { A: 8, B: 5, C: 2, lww: 5 });
  expect(held.map(({ write }) => write.id)).toEqual(['b', 'c']);
});

test('a full column keeps the writes that were read', () => {
  const rivals = [2, 3, 4, 5, 6].map((at) => tagged(`r${at}`, at, 1));
  const placed = placeWrites([tagged('a', 1), ...rivals, tagged('z', 7, 6)]);
  const columns = columnsOf(placed, shownCardsOf(placed, [0, 2], false));
  expect(columns.map(({ cells, folded }) => [cells.map(({ id }) => id).join(), folded])).toEqual([
    ['a', 0],
    ['r2,r3,r6', 2],
    ['z', 0],
  ]);
});
