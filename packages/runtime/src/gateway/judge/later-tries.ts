/**
 * Determines whether a node's `retry` has replaced a call within one attempt. It works from call names, in
 * which each part that is in its nth retry is followed by `~n`.
 */

/** For each part of a call name: the name up to that part, and the part's retry number. */
function triesIn(name: string): [string, number][] {
  let outer = '';
  return name.split(/(?=[/[])/u).map((part) => {
    const [own = '', retry = '0'] = part.split('~');
    const call = outer + own;
    outer += part;
    return [call, Number(retry)];
  });
}

/** Whether `call` is part of a later try of a node than the call `earlier` was. */
export function isInLaterTry(call: string, earlier: string): boolean {
  const retries = new Map(triesIn(call));
  return triesIn(earlier).some(([node, retry]) => retry < (retries.get(node) ?? 0));
}

export class LaterTries {
  readonly #latest = new Map<string, number>();

  note(name: string): void {
    if (!name.includes('~')) return;
    for (const [call, retry] of triesIn(name))
      if (retry > (this.#latest.get(call) ?? 0)) this.#latest.set(call, retry);
  }

  hasReplaced(name: string): boolean {
    return (
      this.#latest.size > 0 &&
      triesIn(name).some(([call, retry]) => retry < (this.#latest.get(call) ?? 0))
    );
  }
}
