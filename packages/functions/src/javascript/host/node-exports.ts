/**
 * The names that Node's modules have in an artifact. A test compares them with the modules themselves.
 */
import type { Failure } from '@stormglass/core';
import type { NodeModule } from '../calls/node-modules.ts';
import { placeOf } from '../source/parse-module.ts';
import type { Import } from '../source/uses-of.ts';

const names = (text: string): readonly string[] => text.trim().split(/\s+/u);

export const NODE_EXPORTS: Readonly<Record<NodeModule, readonly string[]>> = {
  assert:
    names(`AssertionError deepEqual deepStrictEqual doesNotMatch doesNotReject doesNotThrow equal
    fail ifError match notDeepEqual notDeepStrictEqual notEqual notStrictEqual ok rejects strict
    strictEqual throws`),
  'assert/strict': names(`AssertionError deepEqual deepStrictEqual doesNotMatch doesNotReject
    doesNotThrow equal fail ifError match notDeepEqual notDeepStrictEqual notEqual notStrictEqual ok
    rejects strict strictEqual throws`),
  async_hooks: ['AsyncLocalStorage', 'AsyncResource'],
  buffer: names(`Buffer INSPECT_MAX_BYTES SlowBuffer atob btoa constants kMaxLength`),
  console: names(`Console assert clear count countReset createTask debug dir dirxml error group
    groupCollapsed groupEnd info log profile profileEnd table time timeEnd timeLog timeStamp trace warn`),
  crypto: names(`Hash KeyObject constants createCipheriv createDecipheriv createECDH createHash
    createHmac createPrivateKey createPublicKey createSecretKey createSign createVerify diffieHellman
    generateKey generateKeyPair generateKeyPairSync generateKeySync getCiphers getCurves getHashes
    getRandomValues hash hkdf hkdfSync pbkdf2 pbkdf2Sync privateDecrypt privateEncrypt publicDecrypt
    publicEncrypt randomBytes randomFill randomFillSync randomInt randomUUID scrypt scryptSync sign subtle
    timingSafeEqual verify webcrypto`),
  diagnostics_channel: names(`Channel channel hasSubscribers subscribe tracingChannel unsubscribe`),
  events: names(`EventEmitter defaultMaxListeners init listenerCount once`),
  http: names(`Agent ClientRequest IncomingMessage METHODS OutgoingMessage STATUS_CODES ServerResponse
    get globalAgent request validateHeaderName validateHeaderValue`),
  https: names(`Agent get globalAgent request`),
  path: names(`basename delimiter dirname extname format isAbsolute join normalize parse posix relative
    resolve sep`),
  'path/posix':
    names(`basename delimiter dirname extname format isAbsolute join normalize parse posix
    relative resolve sep`),
  process:
    names(`argv cwd emitWarning env hrtime nextTick platform stderr stdout title uptime version
    versions`),
  querystring: names(`decode encode escape parse stringify unescape unescapeBuffer`),
  stream:
    names(`Duplex PassThrough Readable Stream Transform Writable addAbortSignal compose destroy
    finished getDefaultHighWaterMark isDestroyed isDisturbed isErrored isReadable isWritable pipeline
    promises setDefaultHighWaterMark`),
  'stream/consumers': names(`arrayBuffer blob buffer json text`),
  'stream/promises': names(`finished pipeline`),
  string_decoder: names(`StringDecoder`),
  'timers/promises': names(`setImmediate setInterval setTimeout`),
  url: names(`URL URLSearchParams Url domainToASCII domainToUnicode fileURLToPath format parse
    pathToFileURL resolve resolveObject urlToHttpOptions`),
  util: names(`MIMEParams MIMEType TextDecoder TextEncoder callbackify debuglog deprecate format
    formatWithOptions inherits inspect isArray promisify stripVTControlCharacters toUSVString types`),
  'util/types':
    names(`isAnyArrayBuffer isArgumentsObject isArrayBuffer isArrayBufferView isAsyncFunction
    isBigInt64Array isBigIntObject isBigUint64Array isBooleanObject isBoxedPrimitive isDataView isDate
    isExternal isFloat32Array isFloat64Array isGeneratorFunction isGeneratorObject isInt16Array
    isInt32Array isInt8Array isMap isMapIterator isModuleNamespaceObject isNativeError isNumberObject
    isPromise isProxy isRegExp isSet isSetIterator isSharedArrayBuffer isStringObject isSymbolObject
    isTypedArray isUint16Array isUint32Array isUint8Array isUint8ClampedArray isWeakMap isWeakSet
    isCryptoKey isKeyObject`),
  zlib: names(`brotliCompress brotliCompressSync brotliDecompress brotliDecompressSync constants
    createBrotliCompress createBrotliDecompress createDeflate createDeflateRaw createGunzip createGzip
    createInflate createInflateRaw createUnzip deflate deflateRaw deflateRawSync deflateSync gunzip
    gunzipSync gzip gzipSync inflate inflateRaw inflateRawSync inflateSync unzip unzipSync`),
  perf_hooks: ['performance'],
  'stream/web':
    names(`ByteLengthQueuingStrategy CompressionStream CountQueuingStrategy DecompressionStream
    ReadableByteStreamController ReadableStream ReadableStreamBYOBReader ReadableStreamBYOBRequest
    ReadableStreamDefaultController ReadableStreamDefaultReader TextDecoderStream TextEncoderStream
    TransformStream TransformStreamDefaultController WritableStream WritableStreamDefaultController
    WritableStreamDefaultWriter`),
  timers: names('clearImmediate clearInterval clearTimeout setImmediate setInterval setTimeout'),
};

/** The first of these names that the module lacks here, with its place. */
export function lackingName(
  module: NodeModule,
  taken: Import['names'],
): Pick<Failure, 'detail' | 'line' | 'column'> | undefined {
  const known = NODE_EXPORTS[module];
  const lacking = taken.find(({ name }) => name !== 'default' && !known.includes(name));
  if (lacking === undefined) return undefined;
  const detail = `node:${module} has no ${lacking.name} here. It has ${known.join(', ')}.`;
  return { detail, ...placeOf(lacking.node) };
}
