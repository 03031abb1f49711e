/**
 * React's `Suspense`, which also ends under traffic. React shows what has loaded at its lowest priority and
 * begins again after every other update, so a steady stream of events would keep the fallback for good.
 */
import { Suspense as ReactSuspense, type SuspenseProps, useEffect, useReducer } from 'react';
import { useBusy } from './busy.ts';

const RETRY_MS = 500;

function Retrying({ retry }: { readonly retry: () => void }) {
  useBusy(true);
  useEffect(() => {
    const timer = setInterval(retry, RETRY_MS);
    return () => clearInterval(timer);
  }, [retry]);
  return null;
}

export function Suspense({ fallback, children }: SuspenseProps) {
  const [, retry] = useReducer((count: number) => count + 1, 0);
  const waiting = (
    <>
      <Retrying retry={retry} />
      {fallback}
    </>
  );
  return <ReactSuspense fallback={waiting}>{children}</ReactSuspense>;
}
