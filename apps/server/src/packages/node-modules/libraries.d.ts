/**
 * Types for the parts of untyped libraries that the stand-ins use.
 */
declare module 'querystring-es3' {
  const library: { readonly parse: (...values: readonly unknown[]) => object };
  export default library;
}

declare module 'url/' {
  const library: object;
  export default library;
}

declare module 'util/' {
  const library: object;
  export default library;
}

declare module 'buffer/' {
  const library: { readonly Buffer: BufferConstructor };
  export default library;
}
