import { expect, test } from 'vitest';
import { parseBeginning } from './json-beginning.ts';

test('wherever a string is cut, each value that is read is the one that was written', () => {
  const value = { id: 1042, 'a,"}': 'x\\"],', list: [10, { b: null }, []], last: true };
  const json = JSON.stringify(value);
  const leavesOf = (node: unknown, path = ''): string[] =>
    typeof node === 'object' && node !== null
      ? Object.entries(node).flatMap(([name, member]) => leavesOf(member, `${path}/${name}`))
      : [`${path} ${JSON.stringify(node)}`];
  const counts = Array.from({ length: json.length }, (_, at) => {
    const leaves = leavesOf(parseBeginning(json.slice(0, at + 1)));
    expect(leaves).toEqual(leavesOf(value).slice(0, leaves.length));
    return leaves.length;
  });
  expect([...new Set(counts)]).toEqual([0, 1, 2, 3, 4, 5]);
  expect(parseBeginning('"cut')).toBeUndefined();
});
