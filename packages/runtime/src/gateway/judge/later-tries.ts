/**
 * Tells whether a node's `retry` has replaced a call within one attempt. It reads the names of the calls that
 * it is shown, which have `~n` after each part that is in its nth retry.
 */

/** For each part of the name: the name up to it, and its retry. */
function triesIn(name: string): [string, number][] {
  let outer = '';
  return name.split(/(?=[/[])/u).map((part) => {
    const [own = '', retry = '0'] = part.split('~');
    const call = outer + own;
    outer += part;
    return [call, Number(retry)];
  });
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
