/**
 * The options of the methods of `cloud`. An option that a method does not have throws, because ignoring it
 * would keep a value for ever, or start tomorrow's run now.
 */
import { isArray, keys as keysOf, toText, TypeErrorConstructor } from './primordials.ts';

export type Options = Readonly<Record<string, unknown>>;

/** A `Date` is told by its method, since the tests' kit and the Lab have several classes of it. */
export const isOptions = (value: unknown): value is Options =>
  typeof value === 'object' && value !== null && !isArray(value) && !('getTime' in value);

export const isCount = (value: unknown, max: number): value is number =>
  typeof value === 'number' && value >= 1 && value <= max && value % 1 === 0;

const NONE: Options = {};

const shapeOf = (first: string, second?: string): string =>
  second === undefined ? `{ ${first} }` : `{ ${first}, ${second} }`;

/** Checks the options of a method that has one or two. */
export function optionsOf(call: string, options: unknown, first: string, second?: string): Options {
  if (options === undefined || options === null) return NONE;
  if (!isOptions(options))
    throw new TypeErrorConstructor(
      `${call}: the options must be an object, ${shapeOf(first, second)}.`,
    );
  const names = keysOf(options);
  for (let index = 0; index < names.length; index += 1) {
    const name = names[index];
    if (name !== first && name !== second)
      throw new TypeErrorConstructor(
        `${call} has no option ${toText(name)}; it takes ${shapeOf(first, second)}.`,
      );
  }
  return options;
}

/** Drops the index that `keys.map(cloud.get)` passes in place of options, before the list itself. */
export const unlessIndex = (options: unknown, mapped: unknown): unknown =>
  mapped === undefined ? options : undefined;

/** For a method without options. */
export function refuseOptions(call: string, options: unknown): void {
  if (options === undefined || options === null) return;
  if (!isOptions(options))
    throw new TypeErrorConstructor(`${call} got one argument too many; it takes no options.`);
  const name = keysOf(options)[0];
  if (name !== undefined)
    throw new TypeErrorConstructor(`${call} has no option ${name}; it takes no options.`);
}
