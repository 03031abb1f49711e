/** Compare: one schedule at two levels, opened at the first difference. */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { countText } from '../../../base/text/format-amount.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { useCommandKeys } from '../../../base/ui/commands.ts';
import { Notice } from '../../../base/ui/Notice.tsx';
import { Shortcut } from '../../../base/ui/Shortcut.tsx';
import { LabHeadline } from '../LabHeadline.tsx';
import { ScheduleGrid } from '../schedule-grid/ScheduleGrid.tsx';
import { CompareSession } from './compare-session.ts';
import { CompareTray } from './CompareTray.tsx';
import type { Comparison } from './comparison.ts';
import { isSubstantial, mainDifference } from './differences.ts';
import { Panes } from './Panes.tsx';
import { headlineOf, sharedCells } from './shared-schedule.ts';
import styles from './Compare.module.css';

export function CompareScreen() {
  const [session] = useState(() => new CompareSession());
  const { comparison, note } = useStore(session.store);
  useEffect(() => {
    session.open();
    return () => session.close();
  }, [session]);
  useCommandKeys({
    'next-step': () => session.select((step) => step + 1),
    'previous-step': () => session.select((step) => step - 1),
    'first-step': () => session.select(() => 1),
    'last-step': () => session.select(() => Infinity),
    'next-difference': () => session.nextDifference(),
    'move-later': () => session.move(1),
    'move-earlier': () => session.move(-1),
    'first-choice': () => session.choose(1),
    choose: (digit = 1) => session.choose(digit),
    'take-back': () => session.takeBack(),
    play: () => session.playToEnd(),
  });
  if (comparison !== undefined) return <Compared session={session} comparison={comparison} />;
  return (
    <main className={styles['compare']}>
      <LabHeadline
        sentence={[note === undefined ? 'Playing at both levels…' : 'This cannot be played.']}
      />
      {note !== undefined && (
        <div className={styles['failure']}>
          <Notice
            tone="danger"
            actions={
              <Button size="small" onPress={() => session.open()}>
                Retry
              </Button>
            }
          >
            {note}
          </Notice>
        </div>
      )}
    </main>
  );
}

function Compared({
  session,
  comparison,
}: {
  readonly session: CompareSession;
  readonly comparison: Comparison;
}) {
  const { selected, note, isFinding = false } = useStore(session.store);
  const { differences, experiment, sides } = comparison;
  const followed =
    differences.find(({ step }) => step === selected)?.key ??
    mainDifference(differences)?.key ??
    experiment.view.key;
  const cells = useMemo(() => sharedCells(comparison, followed), [comparison, followed]);
  const [stuck] = sides.flatMap(({ play }) => play.stuck);
  const [request] = sides.flatMap(({ play }) => play.unanswered);
  const shownNote =
    note ??
    (stuck && `${stuck.function} waits for more than cloud. Give it an answer in Play.`) ??
    (request && `${request.node} waits for a response. Give it one in Play.`);
  return (
    <main className={styles['compare']}>
      <LabHeadline
        sentence={headlineOf(comparison, cells, selected)}
        position={`${countText(cells.length - differences.length, 'step')} the same`}
        detail={countText(differences.length, 'difference')}
      >
        {differences.some(({ step }) => step !== selected) && (
          <Button size="small" onPress={() => session.nextDifference()}>
            Next difference <Shortcut keys="n" />
          </Button>
        )}
        {!differences.some(isSubstantial) && (
          <Button
            variant="primary"
            onPress={() => (isFinding ? session.stopFinding() : session.find())}
          >
            {isFinding ? 'Stop' : 'Find a way that differs'}
          </Button>
        )}
      </LabHeadline>
      <Panes
        comparison={comparison}
        step={selected}
        followed={followed}
        onLevel={(side, level) => session.setLevel(side, level)}
      />
      <div className={styles['note']} role="status" aria-busy={isFinding}>
        {shownNote !== undefined && <p>{shownNote}</p>}
      </div>
      <ScheduleGrid
        cells={cells}
        selected={selected}
        followed={followed}
        onSelect={(step) => session.select(() => step)}
        onMove={(from, to) => session.move(to - from, from)}
      />
      <CompareTray comparison={comparison} session={session} />
    </main>
  );
}
