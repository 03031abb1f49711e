/**
 * Types for the parts of untyped libraries that the stand-ins use.
 */
declare module 'util/' {
  const library: {
    readonly format: (...values: readonly unknown[]) => string;
    readonly inspect: object;
    readonly types: object;
    readonly promisify: (original: object) => unknown;
  };
  export default library;
}

declare module 'assert/' {
  const library: { readonly strict: object };
  export default library;
}

declare module 'buffer/' {
  const library: { readonly Buffer: BufferConstructor; readonly kMaxLength: number };
  export default library;
}

declare module 'string_decoder/' {
  export { StringDecoder } from 'node:string_decoder';
}

declare module 'readable-stream' {
  import type stream from 'node:stream';
  const library: typeof stream & { readonly Stream: typeof stream };
  export default library;
}

declare module 'unenv/node/internal/http/constants' {
  export { METHODS, STATUS_CODES } from 'node:http';
}

declare module 'unenv/node/internal/util/mime' {
  export { MIMEParams, MIMEType } from 'node:util';
}

declare module 'unenv/node/internal/zlib/constants' {
  export const Z_FINISH: number;
}
