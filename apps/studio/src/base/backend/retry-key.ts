/** A retry addresses the family. Without this key, a second person's would retry the first one's retry. */
export const retryKeyOf = (invocation: string): string => `retry-${invocation}`;
