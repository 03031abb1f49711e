/** The origin as a browser sends it; `undefined` if the text lacks scheme or host, or has a wildcard. */
export function originOf(text: string): string | undefined {
  // Sandboxed frames and local files send this.
  if (text === 'null') return text;
  const url = text.includes('*') ? null : URL.parse(text);
  return url === null || url.host === '' ? undefined : `${url.protocol}//${url.host}`;
}
