/** The wall's footer in a lecture. One key opens a round, repairs it, opens another, and continues. */
import type { RoundState, ShopRepairs } from '@stormglass/contract';
import { useState } from 'react';
import { DueButtons, Footer } from '../present/Footer.tsx';
import type { InLecture } from '../present/in-lecture.ts';
import { BACK_KEYS, NEXT_KEYS, useKeys } from '../present/use-keys.ts';
import { type Repair, Repairs } from './Repairs.tsx';
import { useRoundActions } from './use-round-actions.ts';

interface LectureControlsProps {
  readonly lecture: InLecture;
  readonly round: RoundState | undefined;
}

export function LectureControls({ lecture, round }: LectureControlsProps) {
  const { isBusy, findRepairs, open } = useRoundActions();
  // A repaired or closed round that is there already belongs to an earlier lecture.
  const [earlier] = useState(
    round?.status === 'open' && round.repair === undefined ? undefined : round?.round,
  );
  const [found, setFound] = useState<ShopRepairs>();
  // A step that the server has refused is not tried again, or the key could never continue.
  const [tried, setTried] = useState<'open' | 'repair'>();
  const isOwn = round !== undefined && round.round !== earlier;
  const needsRepair =
    isOwn && round.repair === undefined && round.counts.lost > 0 && tried !== 'repair';
  const due =
    !isOwn && tried === undefined ? 'Open a round' : needsRepair ? 'Repair it' : 'Continue';
  const choose = (repair: Repair | undefined) => {
    setFound(undefined);
    setTried('repair');
    if (repair !== undefined) void open(repair);
  };
  const next = () => {
    if (found !== undefined) return choose(found.repairs.find(({ draft }) => draft !== undefined));
    if (due === 'Continue') return lecture.go(1);
    if (due === 'Repair it')
      return void findRepairs().then((all) => (all ? setFound(all) : setTried('repair')));
    setTried('open');
    void open(undefined);
  };
  const press = (key: string, isHeld = false) => {
    if (key === 'n' || key === 'u') lecture.press(key);
    else if (isBusy || isHeld) return;
    else if (key === 'o') {
      setTried('open');
      void open(undefined);
    } else if (NEXT_KEYS.includes(key)) next();
    else if (BACK_KEYS.includes(key)) lecture.go(-1);
  };
  useKeys(lecture.notes, press);
  return (
    <Footer sentence={due === 'Continue' ? '' : due}>
      <span aria-busy={isBusy} style={{ display: 'contents' }}>
        <DueButtons
          buttons={[...(isOwn ? [['o', 'New round'] as const] : []), ['ArrowRight', due]]}
          onPress={press}
        />
      </span>
      {round && found && (
        <Repairs
          found={found}
          nextRound={round.round + 1}
          isRepaired={false}
          onChoose={choose}
          onNext={next}
          onClose={() => setFound(undefined)}
        />
      )}
    </Footer>
  );
}
