/** The fields of a list's items that a chip can read, going by its first item. Pure. */
import { memberAt } from '../../base/blocks/preview.ts';
import { isRecord } from '../../base/document/stored-document.ts';

const DEPTH_MAX = 3;

const pathsIn = (item: unknown, depth: number): string[][] =>
  Object.entries(isRecord(item) && depth > 0 ? item : {}).flatMap(([name, value]) =>
    isRecord(value) ? pathsIn(value, depth - 1).map((path) => [name, ...path]) : [[name]],
  );

export const itemPathsOf = (list: unknown): string[][] => pathsIn(memberAt(list, ['0']), DEPTH_MAX);

/** The first field with a number, except an id, whose sum is never meant. */
export const amountPathOf = (list: unknown): string[] | undefined =>
  itemPathsOf(list).find(
    (path) =>
      typeof memberAt(list, ['0', ...path]) === 'number' &&
      !/(?:^|_)id$|Id$/u.test(path.at(-1) ?? ''),
  );
