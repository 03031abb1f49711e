/**
 * Replaces control characters with spaces, so that untrusted text cannot control a terminal.
 */
export const printable = (text: string): string => text.replaceAll(/\p{Cc}/gu, ' ');
