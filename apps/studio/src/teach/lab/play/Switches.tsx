/** The switches between the ways of an experiment, and between the runs that canvas and lanes can show. */
import type { LabRunState } from '@stormglass/contract/lab';
import { memo } from 'react';
import { Button } from 'react-aria-components';
import { useStore } from 'zustand';
import { keepFocus } from '../keep-focus.ts';
import { labStore, selectWay } from '../lab-store.ts';
import styles from './Play.module.css';

const reveal = (button: HTMLElement | null): void => {
  button?.scrollIntoView({ block: 'nearest' });
};

export const WaySwitch = memo(() => {
  const count = useStore(labStore, ({ open }) => open?.ways.length ?? 0);
  const current = useStore(labStore, ({ open }) => open?.wayIndex);
  if (count < 2) return null;
  return (
    <div role="group" aria-label="Ways" onMouseDownCapture={keepFocus} className={styles['ways']}>
      {Array.from({ length: count }, (_, index) => (
        <Button
          key={index}
          ref={index === current ? reveal : null}
          preventFocusOnPress
          aria-pressed={index === current}
          onPress={() => selectWay(index)}
        >
          Way {index + 1}
        </Button>
      ))}
    </div>
  );
});

interface RunSwitchProps {
  readonly runs: readonly LabRunState[];
  readonly shown: string;
  readonly onShow: (run: string) => void;
}

export function RunSwitch({ runs, shown, onShow }: RunSwitchProps) {
  if (runs.length < 2) return null;
  return (
    <div
      role="group"
      aria-label="Shown run"
      onMouseDownCapture={keepFocus}
      className={styles['runs']}
    >
      Shown run
      {runs.map(({ name, status }) => (
        <Button
          key={name}
          preventFocusOnPress
          isDisabled={status === 'planned'}
          aria-pressed={name === shown}
          onPress={() => onShow(name)}
        >
          {name}
        </Button>
      ))}
    </div>
  );
}
