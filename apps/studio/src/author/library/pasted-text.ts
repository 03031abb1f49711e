/** Recognises a command or a URL in a typed or pasted text. Pure. */

/** After comments and a prompt. PowerShell's own commands count, so that their refusal can say why. */
export const isCurl = (text: string): boolean =>
  /^\s*(?:#.*\n\s*)*(?:[$%]\s+|(?:PS|[A-Z]:\\)[^>\n]*>\s*)?curl(?:\.exe)?\s/u.test(text) ||
  /^\s*(?:\$\w.*\n\s*)*(?:\$\w+ = )?Invoke-(?:WebRequest|RestMethod)\s/u.test(text);

/** A service on this machine or at a bare address rarely has a certificate. */
export function urlOf(text: string): string {
  if (/^[a-z][a-z\d+.-]*:\/\//iu.test(text)) return text;
  return `${/^(?:localhost\b|[\d.]+(?:[:/]|$)|\[)/u.test(text) ? 'http' : 'https'}://${text}`;
}
