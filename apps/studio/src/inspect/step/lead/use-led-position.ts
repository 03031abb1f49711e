/** Step's position in a class: the presenter's while one is with the presenter, else one's own. */
import type { LeadPlace } from '@stormglass/contract';
import { useLayoutEffect } from 'react';
import { goAside } from '../../../base/class/aside.ts';
import { sendLead } from '../../../base/class/class-link.ts';
import {
  classStore,
  freeQuestionOf,
  isWithPresenter,
  useClass,
} from '../../../base/class/class-store.ts';
import { type Position, usePosition } from '../use-position.ts';

const seqOf = (moment: LeadPlace['t']) =>
  /^-?\d+$/u.test(String(moment)) ? Number(moment) : undefined;

/** The presenter's place, while this tab follows it in that run. */
export const useLedPlace = (invocation: string | undefined): LeadPlace | undefined =>
  useClass((state) => {
    const at = state.lead?.at;
    return isWithPresenter(state) && at?.run !== undefined && at.run === invocation
      ? at
      : undefined;
  });

export function useLedPosition(invocation: string | undefined): ReturnType<typeof usePosition> {
  const [position, setPosition] = usePosition();
  const at = useLedPlace(invocation);
  useLayoutEffect(() => {
    if (at === undefined) return;
    setPosition({
      t: seqOf(at.t) ?? 'live',
      key: at.key,
      a: seqOf(at.a),
      b: seqOf(at.b),
      with: typeof at['with'] === 'string' ? at['with'] : undefined,
      isExplained: at['why'] === true,
      isPresenting: false,
    });
  }, [at, setPosition]);
  const move = (next: Position) => {
    const state = classStore.getState();
    const asked = state.isLeading ? freeQuestionOf(state)?.status : undefined;
    if (asked === 'open' && next.t !== position.t) return;
    // A newer lead puts a revealed question away, also at the last step, where the place stays the same.
    if (asked === 'shown') sendLead();
    goAside();
    setPosition(next);
  };
  return [position, move];
}
