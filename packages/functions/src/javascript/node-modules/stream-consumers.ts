/**
 * `node:stream/consumers` in an artifact.
 */
type Source = AsyncIterable<Uint8Array>;

const bodyOf = (source: Source): Response => new Response(source);

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  arrayBuffer: (source: Source) => bodyOf(source).arrayBuffer(),
  blob: (source: Source) => bodyOf(source).blob(),
  buffer: async (source: Source) => Buffer.from(await bodyOf(source).arrayBuffer()),
  json: (source: Source) => bodyOf(source).json(),
  text: (source: Source) => bodyOf(source).text(),
};
