/**
 * `node:zlib` in an artifact. Node's own does the work on the host, so a stream gives its output at its end.
 */
import * as constants from 'unenv/node/internal/zlib/constants';
import { plain } from './crypto/keys.ts';
import { ask, bytesOf, type Data, withCallback } from './host.ts';
import { standIn as stream } from './stream.ts';

const METHODS = [
  'brotliCompress',
  'brotliDecompress',
  'deflate',
  'deflateRaw',
  'gunzip',
  'gzip',
  'inflate',
  'inflateRaw',
  'unzip',
];

function formsOf(method: string): (readonly [string, unknown])[] {
  const convert = (chunks: readonly Uint8Array[], options?: object): Buffer =>
    Buffer.from(ask<Uint8Array>('zlib', method, chunks, plain(options)));
  const atOnce = (data: Data, options?: object): Buffer => convert([bytesOf(data)], options);
  const create = (options?: object) => {
    const chunks: Uint8Array[] = [];
    return new stream.Transform({
      transform(chunk: Uint8Array, _encoding, done) {
        chunks.push(bytesOf(chunk));
        done();
      },
      flush: (done) => Reflect.apply(withCallback(convert), undefined, [chunks, options, done]),
    });
  };
  return [
    [method, withCallback(atOnce)],
    [`${method}Sync`, atOnce],
    [`create${method.charAt(0).toUpperCase()}${method.slice(1)}`, create],
  ];
}

/** @public The build of an artifact requires this by its path. */
export const standIn = { ...Object.fromEntries(METHODS.flatMap(formsOf)), constants };
