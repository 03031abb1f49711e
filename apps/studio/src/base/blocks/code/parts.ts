/** The node that gives the query and the headers of a request. */

interface Received {
  readonly query?: object;
  readonly headers?: object;
}

// Only the headers that chips name, since a run that waits keeps this result on the disk.
export function playParts(
  { names = [] }: { readonly names?: readonly string[] },
  request: Received,
) {
  const all = Object.entries(request.headers ?? {}).map(
    ([name, value]) => [name.toLowerCase(), value] as const,
  );
  const headers = Object.fromEntries(all.filter(([name]) => names.includes(name)));
  return { query: request.query ?? {}, headers };
}
