const MARK = /\[(?:masked\]|secret [\w-]+|not kept\])/u;

/** Whether a recorded text has a mark in place of a value. Code must never get such a text. */
export const hasMask = (text: string): boolean => MARK.test(text);
