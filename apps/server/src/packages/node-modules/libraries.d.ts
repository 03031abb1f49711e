/**
 * What the stand-ins use of libraries that bring no types.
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
  const library: Pick<typeof import('node:buffer'), 'Buffer'>;
  export default library;
}
