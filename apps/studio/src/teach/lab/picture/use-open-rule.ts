/** Whether the Lab shows the session and the read rule. They stay open from step to step. */
import type { PlayResult } from '@stormglass/contract/lab';
import { useState } from 'react';
import type { Trigger } from '../../../inspect/step/session/session-at.ts';

export interface OpenRule {
  readonly isOpen: boolean;
  /** The trigger whose mark was pressed, until another step is shown. */
  readonly edge: Trigger | undefined;
  readonly open: () => void;
  readonly toggle: () => void;
  /** @param step the number of the step at which its session is shown; by default the current one */
  readonly openAt: (trigger: Trigger, step?: number) => void;
}

export function useOpenRule({ steps }: PlayResult): OpenRule {
  const [isOpen, setOpen] = useState(() => new URLSearchParams(location.search).get('why') === '1');
  const [pressed, setPressed] = useState<{ readonly trigger: Trigger; readonly step: number }>();
  return {
    isOpen,
    edge: pressed?.step === steps.length ? pressed.trigger : undefined,
    open: () => setOpen(true),
    toggle: () => {
      setPressed(undefined);
      setOpen(!isOpen);
    },
    openAt: (trigger, step = steps.length) => {
      setPressed({ trigger, step });
      setOpen(true);
    },
  };
}
