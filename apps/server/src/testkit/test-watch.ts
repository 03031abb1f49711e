/**
 * A caller of an endpoint whose function calls `cloud.watch`.
 */
const CHANGE = 'event: change\ndata: ';

async function* changesIn(body: AsyncIterable<string>): AsyncGenerator<unknown, undefined> {
  let rest = '';
  for await (const chunk of body) {
    const events = (rest + chunk).split('\n\n');
    rest = events.pop() ?? '';
    for (const event of events) if (event !== ':') yield JSON.parse(event.replace(CHANGE, ''));
  }
}

export async function openWatch(url: string, headers: Readonly<Record<string, string>> = {}) {
  const response = await fetch(url, { headers });
  if (response.status !== 200 || response.body === null) throw new Error(await response.text());
  const changes = changesIn(response.body.pipeThrough(new TextDecoderStream()));
  return {
    headers: Object.fromEntries(response.headers),
    /** The data of the next change; `undefined` once the response has ended. */
    next: async () => (await changes.next()).value,
    /** Hangs up. Call `next` at least once before. */
    close: () => changes.return(undefined),
  };
}
