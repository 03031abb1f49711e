/**
 * `node:stream` in an artifact: Node's own code as a library, which leaves out the web's streams.
 */
import type { Readable, ReadableOptions, Writable, WritableOptions } from 'node:stream';
import library from 'readable-stream';

Object.assign(library.Readable, {
  fromWeb: (stream: ReadableStream, options?: ReadableOptions): Readable =>
    library.Readable.from(stream, { objectMode: false, ...options }),
  toWeb: (stream: Readable): ReadableStream => ReadableStream.from(stream),
});

Object.assign(library.Writable, {
  fromWeb(stream: WritableStream, options?: WritableOptions): Writable {
    const writer = stream.getWriter();
    return new library.Writable({
      ...options,
      write: (chunk, _encoding, done) => void writer.write(chunk).then(() => done(), done),
      final: (done) => void writer.close().then(() => done(), done),
    });
  },
  toWeb: (stream: Writable): WritableStream =>
    new WritableStream({
      start: (controller) => void stream.on('error', (error) => controller.error(error)),
      write: (chunk) =>
        new Promise((resolve, reject) => {
          stream.write(chunk, (error) => (error ? reject(error) : resolve()));
        }),
      close: () => library.Stream.promises.finished(stream.end(), { readable: false }),
      abort: (reason: Error) => void stream.destroy(reason),
    }),
});

/** @public The build of an artifact requires this by its path. In browsers, the library is `Readable`. */
export const standIn = library.Stream;
