/** The root of the Lab, in the studio and in the static build. It needs no backend. */
import type { Experiment } from '@stormglass/contract/lab';
import { type ComponentType, use, useEffect } from 'react';
import { useStore } from 'zustand';
import { BackendContext } from '../../base/backend/backend.ts';
import { simulator } from '../../base/backend/simulator/simulator.ts';
import { isInClass, isWithPresenter, useClass } from '../../base/class/class-store.ts';
import { usePresenting } from '../../base/page/use-presenting.ts';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { Region } from '../../base/ui/Region.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { ConcurrentScreen } from './concurrent/ConcurrentScreen.tsx';
import { Consent } from './Consent.tsx';
import { changeView, type LabMode, labStore, type OpenLab } from './lab-store.ts';
import { LabBar } from './LabBar.tsx';
import { FromServer } from './FromServer.tsx';
import { PlayScreen } from './player/PlayScreen.tsx';
import { deposit } from './start/deposit.ts';
import { useLabAddress } from './use-lab-address.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import styles from '../../inspect/step/Step.module.css';

const LabInClass = lazyComponent(async () => (await import('./lead/LabInClass.tsx')).LabInClass);

interface LabScreenProps {
  /** In a lecture, replaces the presented screen of an experiment that only waits to be searched. */
  readonly Slide?: ComponentType<{ readonly experiment: Experiment }> | undefined;
}

/** The fixed stage has room for this many workers, and draws no replicas. */
const SLIDE_WORKERS_MAX = 4;

const fitsSlide = ({ rule, schedule, view, workers, replicas }: Experiment): boolean =>
  rule !== undefined &&
  schedule === '' &&
  (view.mode ?? 'play') === 'play' &&
  workers.length <= SLIDE_WORKERS_MAX &&
  (replicas ?? []).length === 0;

export function LabScreen({ Slide }: LabScreenProps) {
  const { open } = useStore(labStore);
  const address = useLabAddress(use(BackendContext) !== undefined);
  const isPresenting = usePresenting();
  const isLed = useClass(isWithPresenter);
  // A lecture leads the class itself, and spares the phones the Lab.
  const isInLecture = useAddressQuery()['lecture'] !== undefined;
  const hasClass = useClass(isInClass) && !isInLecture;
  const title = open?.experiment.dag.name;
  const presented = open?.isTrusted === true && isPresenting ? open : undefined;
  usePageTitle(title === undefined ? 'Lab' : `${title}, Lab`);
  useEffect(() => {
    simulator.prepare();
    return () => simulator.close();
  }, []);
  if (Slide && isPresenting && address.status === 'reading' && open === undefined)
    return <main aria-busy aria-label="Opening the link" />;
  if (Slide && presented && fitsSlide(presented.experiment))
    return <Slide experiment={presented.experiment} />;
  return (
    <div
      className={styles['screen']}
      data-presenting={presented && isPresenting}
      data-in-class={hasClass || undefined}
      data-led={isLed || undefined}
    >
      <LabBar open={open} />
      {address.status === 'failed' && open?.experiment === deposit && (
        <div className={styles['notices']} data-of-link>
          <Notice tone="danger">{address.detail}</Notice>
        </div>
      )}
      <Region key={open?.id}>
        {open ? (
          <Opened open={open} />
        ) : address.status === 'reading' ? (
          <main aria-busy aria-label="Opening the link" />
        ) : (
          <FromServer />
        )}
      </Region>
      <Suspense>
        {hasClass && address.status !== 'reading' && <LabInClass presented={presented} />}
      </Suspense>
    </div>
  );
}

function Opened({ open: { isTrusted, experiment } }: { readonly open: OpenLab }) {
  const show = (mode: LabMode) => () => isTrusted && changeView({ mode });
  useCommandKeys({
    'lab-play': show('play'),
    'lab-compare': show('compare'),
    'lab-search': show('search'),
    'lab-races': show('races'),
    'lab-concurrent': show('concurrent'),
  });
  if (!isTrusted) return <Consent experiment={experiment} />;
  return experiment.view.mode === 'concurrent' ? (
    <ConcurrentScreen experiment={experiment} />
  ) : (
    <PlayScreen experiment={experiment} />
  );
}
