/** A request that may take long, and that the user can cancel. Leaving the screen cancels it too. */
import type { ApiResult } from '@stormglass/client';
import { useEffect, useEffectEvent, useState } from 'react';
import { useBusy } from '../ui/busy.ts';

interface Attempt<T> {
  readonly key: string;
  readonly result?: ApiResult<T>;
}

/** @param key loads again whenever it changes */
export function useCancellable<T>(
  key: string,
  load: (signal: AbortSignal) => Promise<ApiResult<T>>,
) {
  const [attempt, setAttempt] = useState<Attempt<T>>();
  const [cancelled, setCancelled] = useState<string>();
  const isCancelled = cancelled === key;
  const start = useEffectEvent(load);
  useEffect(() => {
    if (isCancelled) return undefined;
    const controller = new AbortController();
    void start(controller.signal).then(
      (result) => controller.signal.aborted || setAttempt({ key, result }),
      (error: unknown) => {
        if (!controller.signal.aborted) throw error;
      },
    );
    return () => controller.abort();
  }, [key, isCancelled]);
  const result = attempt?.key === key ? attempt.result : undefined;
  const isLoading = result === undefined && !isCancelled;
  useBusy(isLoading);
  return {
    value: result?.ok === true ? result.value : undefined,
    problem: result?.ok === false ? result.problem : undefined,
    ...{ isLoading, isCancelled },
    cancel: () => setCancelled(key),
    restart: () => setCancelled(undefined),
  };
}
