/** Follows the traffic of a DAG or function while the page is visible. A hidden page costs nothing. */
import type { DagTraffic, Problem } from '@stormglass/contract';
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
  subject: Parameters<Backend['watchTraffic']>[0],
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
