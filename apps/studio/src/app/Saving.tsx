/**
 * Shows the cluster's warnings and the notices and dialogs of saving. Checks for other clients' changes when
 * the cluster reports any.
 */
import { useEffect } from 'react';
import { perBackend, useBackend } from '../base/backend/backend.ts';
import { throttle } from '../base/backend/throttle.ts';
import { Questions } from '../author/saving/Questions.tsx';
import { catchUp, followSignatures } from '../author/saving/catch-up.ts';
import { serialize } from '../author/saving/serialize.ts';
import { questionStore } from '../author/saving/question-store.ts';
import { ClusterWarnings } from '../operate/cluster/ClusterWarnings.tsx';
import { SaveNotices } from './SaveNotices.tsx';

const CATCH_UP_INTERVAL_MS = 1_000;

/** Throttled, with at most one catch-up queued behind a save. */
const throttledCatchUpOf = perBackend((backend) => {
  let isQueued = false;

  return throttle(CATCH_UP_INTERVAL_MS, () => {
    if (isQueued) return;
    isQueued = true;
    void serialize(() => {
      isQueued = false;
      return catchUp(backend);
    });
  });
});

export function Saving() {
  const backend = useBackend();
  useEffect(() => {
    followSignatures(backend);
    const catchUpSoon = throttledCatchUpOf(backend);
    catchUpSoon();
    const unsubscribe = backend.live.subscribe((now, before) => {
      if (now.clusterChanges !== before.clusterChanges || now.cluster !== before.cluster)
        catchUpSoon();
    });
    return () => {
      unsubscribe();
      questionStore.getState()?.choose('cancel');
    };
  }, [backend]);
  return (
    <>
      <ClusterWarnings />
      <SaveNotices />
      <Questions />
    </>
  );
}
