// Sucrase keeps the declarations of its parser in a separate folder.
declare module 'sucrase/dist/parser/index.js' {
  export { parse } from 'sucrase/dist/types/parser/index.js';
}

declare module 'sucrase/dist/index.js' {
  export { transform } from 'sucrase/dist/types/index.js';
}

declare module 'sucrase/dist/parser/tokenizer/types.js' {
  export const TokenType: Readonly<Record<string, number>>;
}
