/** Lets a name in camel case, or a key with separators, wrap between its words rather than inside one. */
export const withBreaks = (name: string) =>
  name
    .split(/(?<=[a-z_])(?=[A-Z\d])|(?<=[:/._])/u)
    .flatMap((word, at) => (at === 0 ? word : [<wbr key={at} />, word]))
    .concat(/[:/.]$/u.test(name) ? [<wbr key="end" />] : []);
