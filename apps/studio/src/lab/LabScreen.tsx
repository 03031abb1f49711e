/** The root of the Lab, in the studio and in the static build. It needs no backend. */
import type { Experiment } from '@stormglass/contract/lab';
import { type ComponentType, useEffect } from 'react';
import { useStore } from 'zustand';
import { simulator } from '../backend/simulator/simulator.ts';
import { usePresenting } from '../page/use-presenting.ts';
import { Region } from '../ui/Region.tsx';
import { usePageTitle } from '../ui/use-page-title.ts';
import { Consent } from './Consent.tsx';
import { type LabMode, labStore, type OpenLab } from './lab-store.ts';
import { LabBar } from './LabBar.tsx';
import { SearchScreen } from './search/SearchScreen.tsx';
import styles from '../step/Step.module.css';

/** Each mode renders a `main` that begins with a `LabHeadline`. */
const screens: Partial<Record<LabMode, ComponentType<{ readonly experiment: Experiment }>>> = {
  search: SearchScreen,
};

const modeOf = ({ experiment }: OpenLab): LabMode => experiment.view.mode ?? 'play';

export function LabScreen() {
  const { open } = useStore(labStore);
  const isPresenting = usePresenting();
  const title = open?.experiment.dag.name;
  const mode = open?.isTrusted === true ? modeOf(open) : undefined;
  usePageTitle(title === undefined ? 'Lab' : `${title}, Lab`);
  useEffect(() => {
    simulator.prepare();
    return () => simulator.close();
  }, []);
  return (
    <div className={styles['screen']} data-presenting={mode && isPresenting}>
      <LabBar title={title ?? 'Lab'} mode={mode} origin={open?.origin} />
      <Region key={`${open?.id} ${mode}`}>
        {open === undefined ? null : <Opened open={open} />}
      </Region>
    </div>
  );
}

function Opened({ open }: { readonly open: OpenLab }) {
  const Screen = open.isTrusted ? screens[modeOf(open)] : Consent;
  return Screen && <Screen experiment={open.experiment} />;
}
