import { expect, test } from 'vitest';
import { linesOfEvent } from './event-lines.ts';

const source = `// Calls cloud.put(\`posts:\${author}\`) and returns.
export default async function post(author, id, other, cloud) {
  const list = \`posts:\${author}\`;
  const ids = await cloud.siblings(list);
  await cloud.get('settings');
  await cloud.put(\`post:\${id}\`, {});
  await cloud.put(
    list,
    [...ids, id],
  );
  await cloud.merge('views:' + id, cloud.lattice.counter(1));
  await cloud.delete(other);
  await cloud.delete(other.draft);
  return id;
}`;

test.each([
  [{ kind: 'function.started' }, [2]],
  [{ kind: 'cache.read', key: 'posts:ann' }, [4]],
  [{ kind: 'cache.read', key: 'settings' }, [5]],
  [{ kind: 'cache.read', key: 'given-as-a-reference' }, []],
  [{ kind: 'cache.write', operation: 'put', key: 'post:1' }, [6]],
  [{ kind: 'cache.write', operation: 'put', key: 'posts:ann' }, [7]],
  [{ kind: 'cache.write', operation: 'merge', key: 'views:1' }, [11]],
  [{ kind: 'cache.write', operation: 'delete', key: 'any' }, [12, 13]],
  [{ kind: 'function.finished' }, [14]],
  [{ kind: 'function.finished', error: { line: 5 } }, [5]],
  [{ kind: 'storage.merged', key: 'posts:ann' }, []],
])('%j is at the lines %j', (record, lines) => {
  expect(linesOfEvent(source, record)).toStrictEqual(lines);
});

test('an arrow function without braces returns at its arrow', () => {
  const arrow = '// Returns a square.\nexport default (x) => x * x;';
  expect(linesOfEvent(arrow, { kind: 'function.finished' })).toStrictEqual([2]);
});
