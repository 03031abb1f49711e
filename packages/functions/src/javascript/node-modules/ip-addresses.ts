/**
 * The part of `node:net` that needs no socket.
 */
const isIPv4 = (text: string): boolean =>
  /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){4}$/u.test(`${text}.`);

const isIPv6 = (text: string): boolean =>
  /^[\d.:a-f]+$/iu.test(text) && URL.canParse(`http://[${text}]`);

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  isIPv4,
  isIPv6,
  isIP: (text: string): number => (isIPv4(text) ? 4 : 6 * Number(isIPv6(text))),
};
