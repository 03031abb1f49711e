/** The top of an empty space's start page: a recording of Shop, and the button that runs it for real. */
import type { Example } from '@stormglass/contract';
import { Play } from 'lucide-react';
import { lazy } from 'react';
import { Button as AriaButton } from 'react-aria-components';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { useAuth } from '../../base/backend/use-rights.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { useOpenExample } from './use-open-example.tsx';
import buttons from '../../base/ui/Button.module.css';
import styles from './StartScreen.module.css';

const ShopReplay = lazy(async () => ({
  default: (await import('../../inspect/live/ShopReplay.tsx')).ShopReplay,
}));

/** Resolves to a refusal, or to `undefined` once the calls have begun. */
async function startTraffic(backend: Backend, dag: string): Promise<string | undefined> {
  const [{ loadPlan }, { sendTraffic }] = await Promise.all([
    import('../../base/traffic/load-plan.ts'),
    import('../../base/traffic/send-traffic.ts'),
  ]);
  const plan = await loadPlan(backend, dag, false);
  if (!plan.ok) return plan.problem.detail;
  // The text below the button holds, whatever this browser has chosen for an earlier shop.
  void sendTraffic(backend, dag, { ...plan.value, callers: 4, seconds: 30 });
  return undefined;
}

export function Welcome({ shop }: { readonly shop: Example }) {
  const backend = useBackend();
  const isLimited = useAuth(({ space }) => space !== undefined && space.kind !== 'main');
  const { open, isOpening, feedback } = useOpenExample(shop, (dag) => startTraffic(backend, dag));
  return (
    <div className={styles['welcome']}>
      <div>
        <h1>
          <span>Draw functions</span> <span>that share state,</span> <em>and see every read.</em>
        </h1>
        <AriaButton
          className={`${buttons['button']} ${styles['run']}`}
          data-variant="primary"
          data-testid="run-shop"
          isPending={isOpening}
          onPress={open}
        >
          <Play size={16} fill="currentColor" aria-hidden />
          {isOpening ? 'Setting it up…' : 'Run this shop for real'}
        </AriaButton>
        <p>
          It runs at Causal on purpose: the default loses no update.
          <br />
          Four callers buy tea for 30 seconds.
          <br />
          It writes keys under <code>shop:</code>
          {isLimited && (
            <>
              <br />
              In this space they take turns, so nothing is lost.
            </>
          )}{' '}
        </p>
        {feedback}
      </div>
      <Suspense fallback={<div className={styles['replay']} />}>
        <ShopReplay className={styles['replay']} />
      </Suspense>
    </div>
  );
}
