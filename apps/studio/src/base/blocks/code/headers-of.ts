/** The headers of a request, from its rows. */

// "Authorization: Basic user:password" is encoded here, so that either part can be a secret.
export function headersOf(given: unknown): Headers {
  const pairs: [string, unknown][] = Array.isArray(given) ? given : Object.entries(given ?? {});
  const headers = new Headers();
  for (const [name, value] of pairs) {
    const [, user] = /^authorization: basic (.*:.*)$/iu.exec(`${name}: ${String(value)}`) ?? [];
    headers.append(name, user === undefined ? String(value) : `Basic ${base64Of(user)}`);
  }
  return headers;
}

const base64Of = (text: string): string =>
  btoa(String.fromCharCode(...new TextEncoder().encode(text)));
