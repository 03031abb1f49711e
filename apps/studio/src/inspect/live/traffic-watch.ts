/** Follows a DAG's traffic while the page is visible, so that a hidden page costs the server nothing. */
import type { DagTraffic, Problem, TrafficSelection } from '@stormglass/contract';
import type { Backend } from '../../base/backend/backend.ts';

/** The last figures stay while there is a problem. */
export interface Watched {
  readonly traffic?: DagTraffic | undefined;
  readonly problem?: Problem | undefined;
}

type Page = Pick<Document, 'hidden' | 'addEventListener' | 'removeEventListener'>;

/** Single events pause too: a page cannot follow those of thousands of calls a second. */
export function watchWhileVisible(
  { watchTraffic, pauseEvents }: Pick<Backend, 'watchTraffic' | 'pauseEvents'>,
  subject: TrafficSelection & { readonly dag: string; readonly seconds: number },
  page: Page,
  listener: (change: Watched) => void,
): () => void {
  const resumeEvents = pauseEvents();
  let stop: (() => void) | undefined;
  const follow = () => {
    stop?.();
    stop = page.hidden
      ? undefined
      : watchTraffic(subject, (update) => listener({ problem: undefined, ...update }));
  };
  follow();
  page.addEventListener('visibilitychange', follow);
  return () => {
    page.removeEventListener('visibilitychange', follow);
    stop?.();
    resumeEvents();
  };
}
