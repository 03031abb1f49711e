/**
 * Shows the notices and dialogs of saving, and checks for other clients' changes when the cluster reports
 * any.
 */
import { useEffect } from 'react';
import { paced } from '../live/pace.ts';
import { liveStore } from '../live/stream.ts';
import { Questions } from '../saving/Questions.tsx';
import { catchUp } from '../saving/catch-up.ts';
import { inTurn } from '../saving/in-turn.ts';
import { questionStore } from '../saving/question-store.ts';
import { SaveNotices } from './SaveNotices.tsx';

const CATCH_UP_INTERVAL_MS = 1_000;

let isQueued = false;

const catchUpSoon = paced(CATCH_UP_INTERVAL_MS, () => {
  if (isQueued) return;
  isQueued = true;
  void inTurn(() => {
    isQueued = false;
    return catchUp();
  });
});

export function Saving() {
  useEffect(() => {
    catchUpSoon();
    const unsubscribe = liveStore.subscribe((now, before) => {
      if (now.clusterChanges !== before.clusterChanges || now.cluster !== before.cluster)
        catchUpSoon();
    });
    return () => {
      unsubscribe();
      questionStore.getState()?.choose('cancel');
    };
  }, []);
  return (
    <>
      <SaveNotices />
      <Questions />
    </>
  );
}
