/** Replaces control characters with spaces, so that a stranger's text cannot control a terminal. */
export const printable = (text: string): string => text.replaceAll(/\p{Cc}/gu, ' ');
