/** The root of the Lab, in the studio and in the static build. It needs no backend. */
import type { Experiment } from '@stormglass/contract/lab';
import { type ComponentType, use, useEffect } from 'react';
import { useStore } from 'zustand';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { BackendContext } from '../../base/backend/backend.ts';
import { simulator } from '../../base/backend/simulator/simulator.ts';
import { isInClass, isWithPresenter, useClass } from '../../base/class/class-store.ts';
import { usePresenting } from '../../base/page/use-presenting.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { Region } from '../../base/ui/Region.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { CompareScreen } from './compare/CompareScreen.tsx';
import { ConcurrentScreen } from './concurrent/ConcurrentScreen.tsx';
import { Consent } from './Consent.tsx';
import { type LabMode, labStore, type OpenLab } from './lab-store.ts';
import { LabBar } from './LabBar.tsx';
import { FromServer } from './FromServer.tsx';
import { PlayScreen } from './play/PlayScreen.tsx';
import { RacesScreen } from './races/RacesScreen.tsx';
import { SearchScreen } from './search/SearchScreen.tsx';
import { LabStart } from './start/LabStart.tsx';
import { useLabAddress } from './use-lab-address.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import styles from '../../inspect/step/Step.module.css';

const LabInClass = lazyComponent(async () => (await import('./lead/LabInClass.tsx')).LabInClass);

/** Each mode renders a `main` that begins with a `LabHeadline`. */
const screens: Record<LabMode, ComponentType<{ readonly experiment: Experiment }>> = {
  play: PlayScreen,
  compare: CompareScreen,
  search: SearchScreen,
  races: RacesScreen,
  concurrent: ConcurrentScreen,
};

const modeOf = ({ experiment }: OpenLab): LabMode => experiment.view.mode ?? 'play';

export function LabScreen() {
  const { open } = useStore(labStore);
  const address = useLabAddress();
  const isPresenting = usePresenting();
  const isLed = useClass(isWithPresenter);
  const hasClass = useClass(isInClass);
  const title = open?.experiment.dag.name;
  const mode = open?.isTrusted === true ? modeOf(open) : undefined;
  usePageTitle(title === undefined ? 'Lab' : `${title}, Lab`);
  useEffect(() => {
    simulator.prepare();
    return () => simulator.close();
  }, []);
  return (
    <div
      className={styles['screen']}
      data-presenting={mode && isPresenting}
      data-in-class={hasClass || undefined}
      data-led={isLed || undefined}
    >
      <LabBar title={title} mode={mode} origin={open?.origin} />
      <Region key={`${open?.id} ${mode}`}>
        {open === undefined ? <Unopened address={address} /> : <Opened open={open} />}
      </Region>
      <Suspense>
        {hasClass && address.status !== 'reading' && (
          <LabInClass presented={mode && isPresenting && open} />
        )}
      </Suspense>
    </div>
  );
}

function Unopened({ address }: { readonly address: ReturnType<typeof useLabAddress> }) {
  const { dag, function: alone, run } = useAddressQuery();
  const hasServer = use(BackendContext) !== undefined;
  if (address.status === 'reading') return <main aria-busy aria-label="Opening the link" />;
  if (hasServer && (dag ?? alone ?? run) !== undefined) return <FromServer />;
  return (
    <LabStart>
      {address.status === 'failed' && <Notice tone="danger">{address.detail}</Notice>}
    </LabStart>
  );
}

function Opened({ open }: { readonly open: OpenLab }) {
  const Screen = open.isTrusted ? screens[modeOf(open)] : Consent;
  return <Screen experiment={open.experiment} />;
}
