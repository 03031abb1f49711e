/**
 * Writes JSON piece by piece.
 */
import { turns } from '@stormglass/node';

const isAsyncIterable = (value: unknown): value is AsyncIterable<object | string> =>
  typeof value === 'object' && value !== null && Symbol.asyncIterator in value;

async function* arrayChunks(items: AsyncIterable<object | string>): AsyncGenerator<string> {
  let isFirst = true;
  yield '[';
  for await (const item of items) {
    if (!isFirst) yield ',';
    isFirst = false;
    yield* typeof item === 'string' ? [item] : jsonChunks(item);
  }
  yield ']';
}

/** A field that is an async iterable becomes an array. Its items are such objects again, or JSON text. */
export async function* jsonChunks(object: object): AsyncGenerator<string> {
  const fields = Object.entries(object).filter(([, value]) => value !== undefined);
  yield '{';
  for (const [index, [name, value]] of fields.entries()) {
    yield `${index === 0 ? '' : ','}${JSON.stringify(name)}:`;
    yield* isAsyncIterable(value) ? arrayChunks(value) : [JSON.stringify(value)];
  }
  yield '}';
}

/** A list as a field for {@link jsonChunks}, which writes it item by item over several turns. */
export async function* streamedList(items: readonly object[]): AsyncGenerator<string> {
  for (const item of items) {
    yield JSON.stringify(item);
    if (turns.isSliceOver()) await turns.nextTurn();
  }
}
