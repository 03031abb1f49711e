/**
 * Step's position, stored in the query of the address: `t`, `key`, `a`, `b`, `with`, `reader`, `why` and `present`.
 */
import { queryText } from '@stormglass/client';
import { useEffect, useRef, useState } from 'react';

export interface Position {
  /** Events are named by `seq`. */
  readonly t: number | 'live';
  readonly key: string | undefined;
  readonly a: number | undefined;
  readonly b: number | undefined;
  /** The run that stands beside the opened one. */
  readonly with: string | undefined;
  /** A run that read the siblings of those two. Without it, Step looks for one. */
  readonly reader?: string | undefined;
  /** The session and the read rule are open. */
  readonly isExplained: boolean;
  readonly isPresenting: boolean;
}

function positionOf(search: string): Position {
  const query = new URLSearchParams(search);
  const seq = (name: string) =>
    /^-?\d+$/u.test(query.get(name) ?? '') ? Number(query.get(name)) : undefined;
  return {
    t: seq('t') ?? 'live',
    key: query.get('key') ?? undefined,
    a: seq('a'),
    b: seq('b'),
    with: query.get('with') ?? undefined,
    reader: query.get('reader') ?? undefined,
    isExplained: query.get('why') === '1',
    isPresenting: query.get('present') === '1',
  };
}

export const searchOf = ({ t, key, a, b, isPresenting, isExplained, ...rest }: Position): string =>
  queryText({
    t,
    key,
    a,
    b,
    with: rest.with,
    reader: rest.with && rest.reader,
    why: isExplained ? '1' : undefined,
    present: isPresenting ? '1' : undefined,
  });

/** Safari refuses more than 100 changes of the address in 30 seconds, and a held key makes more. */
const WRITE_INTERVAL_MS = 450;
/** This many changes are written without delay, so that Back usually returns to the exact step. */
const BURST = 20;

export function usePosition(): readonly [Position, (position: Position) => void] {
  const [position, setPosition] = useState(() => positionOf(location.search));
  const [path] = useState(location.pathname);
  const written = useRef({ search: location.search, dueMs: Number.NEGATIVE_INFINITY });
  useEffect(() => {
    // Not the router's hook: that would render every step a second time, when its address is written.
    const read = () => {
      written.current.search = location.search;
      setPosition(positionOf(location.search));
    };
    const listening = new AbortController();
    for (const type of ['popstate', 'pushState'])
      window.addEventListener(type, read, { signal: listening.signal });
    return () => listening.abort();
  }, []);
  useEffect(() => {
    const next = searchOf(position);
    if (next === written.current.search) return undefined;
    const write = () => {
      if (location.pathname !== path || !new URLSearchParams(location.search).has('t')) return;
      written.current = {
        search: next,
        dueMs:
          Math.max(written.current.dueMs, performance.now() - BURST * WRITE_INTERVAL_MS) +
          WRITE_INTERVAL_MS,
      };
      // The fragment names two runs, so it goes with the second one.
      history.replaceState(
        history.state,
        '',
        next + (position.with === undefined ? '' : location.hash),
      );
    };
    const timer = setTimeout(write, written.current.dueMs - performance.now());
    return () => clearTimeout(timer);
  }, [position, path]);
  return [position, setPosition];
}
