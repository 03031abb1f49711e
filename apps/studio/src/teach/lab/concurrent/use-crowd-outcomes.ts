/** Plays many concurrent runs at all seven levels. */
import { type Experiment, LAB_STEPS_MAX } from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel, type Result, succeed } from '@stormglass/core';
import { useEffect, useEffectEvent, useState } from 'react';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { whileBusy } from '../../../base/ui/busy.ts';
import { type Crowd, crowdExperiment, type CrowdSummary, summaryOf } from './concurrent-runs.ts';

type Outcomes = Partial<Record<ConsistencyLevel, Result<CrowdSummary>>>;

/** A level is absent until its play has ended. The `shown` ones are played first, even after they change. */
export function useCrowdOutcomes(
  experiment: Experiment,
  crowd: Crowd,
  shown: readonly ConsistencyLevel[],
): Outcomes {
  // Another choice of levels keeps what has been played.
  const subject = JSON.stringify(crowdExperiment(experiment, crowd, 'lww'));
  const [known, setKnown] = useState<{ readonly subject: string; readonly outcomes: Outcomes }>();
  const nextAfter = useEffectEvent((outcomes: Outcomes) => {
    const level = [...shown, ...allLevels].find((one) => outcomes[one] === undefined);
    return level && crowdExperiment(experiment, crowd, level);
  });
  useEffect(() => {
    const left = new AbortController();
    const playAll = async () => {
      let outcomes: Outcomes = {};
      for (let played = nextAfter(outcomes); played; played = nextAfter(outcomes)) {
        const answer = await simulator.play(played, { furtherSteps: LAB_STEPS_MAX });
        if (left.signal.aborted) return;
        const outcome = answer.ok ? succeed(summaryOf(played, answer.value)) : answer;
        outcomes = { ...outcomes, [played.level]: outcome };
        setKnown({ subject, outcomes });
      }
    };
    void whileBusy(playAll());
    return () => left.abort();
  }, [subject]);
  return known?.subject === subject ? known.outcomes : {};
}
