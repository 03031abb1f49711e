/** Lets a name in camel case wrap between its words, rather than inside one. */
export const withBreaks = (name: string) =>
  name
    .split(/(?<=[a-z_])(?=[A-Z])/u)
    .flatMap((word, at) => (at === 0 ? word : [<wbr key={at} />, word]));
