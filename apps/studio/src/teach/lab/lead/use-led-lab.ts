/** Shows the presenter's experiment while this tab is with the presenter. An own move is going aside. */
import { useEffect } from 'react';
import { goAside } from '../../../base/class/aside.ts';
import { classStore, isWithPresenter, useClass } from '../../../base/class/class-store.ts';
import { labStore, openExperiment } from '../lab-store.ts';
import { decodeLink } from '../link/decode-link.ts';
import { continuationOf } from './led-experiment.ts';

/** The Lab also changes an experiment by itself, so only a change after a touch or a key is an own move. */
function watchOwnMoves(signal: AbortSignal): void {
  let isTouched = false;
  const touch = () => {
    isTouched = true;
  };
  for (const type of ['pointerdown', 'keydown', 'click'])
    window.addEventListener(type, touch, { capture: true, signal });
  const unsubscribe = labStore.subscribe(({ open }, { open: before }) => {
    if (isTouched && open?.experiment !== before?.experiment) goAside();
    isTouched = false;
  });
  signal.addEventListener('abort', unsubscribe);
}

export function useLedLab(): void {
  const link = useClass((state) =>
    isWithPresenter(state) ? state.lead?.at?.lab?.link : undefined,
  );
  useEffect(() => {
    if (link === undefined) return undefined;
    const stopped = new AbortController();
    void decodeLink(link).then((decoded) => {
      if (stopped.signal.aborted) return;
      if (!decoded.ok) return classStore.setState({ refusal: decoded.reason });
      const { experiment, ...opening } = continuationOf(labStore.getState().open, decoded.value);
      openExperiment(experiment, opening);
      watchOwnMoves(stopped.signal);
    });
    return () => stopped.abort();
  }, [link]);
}
