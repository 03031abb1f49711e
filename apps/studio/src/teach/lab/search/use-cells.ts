/** Describes lines of a schedule as cells. Only a play reveals which keys a call touches. */
import { type Experiment, parseMove } from '@stormglass/contract/lab';
import { useEffect, useState } from 'react';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { type Cell, cellOfMove, cellsOf } from '../schedule-grid/cells.ts';

/** Until the play is there, or if `isPlayed` is false, the cells say only what their lines say. */
export function useCells(
  experiment: Experiment,
  lines: readonly string[],
  followed: string | undefined,
  isPlayed = true,
): readonly Cell[] {
  const schedule = lines.join('\n');
  const [played, setPlayed] = useState<{
    readonly schedule: string;
    readonly cells: readonly Cell[];
  }>();
  useEffect(() => {
    let isWanted = isPlayed;
    const play = async (): Promise<void> => {
      const answer = await simulator.play({ ...experiment, schedule });
      if (isWanted && answer.ok) setPlayed({ schedule, cells: cellsOf(answer.value, followed) });
    };
    if (isPlayed) void play();
    return () => {
      isWanted = false;
    };
  }, [experiment, schedule, followed, isPlayed]);
  if (played?.schedule === schedule) return played.cells;
  return lines.flatMap((line) => parseMove(line) ?? []).map((move) => cellOfMove(move));
}
