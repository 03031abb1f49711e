/** Concurrent runs: many runs of the DAG at once, from the same data, at two levels side by side. */
import { type Experiment, LAB_STEPS_MAX } from '@stormglass/contract/lab';
import { type ConsistencyLevel, levelTraits, type Result } from '@stormglass/core';
import { useEffect, useEffectEvent, useState } from 'react';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { Select } from '../../../base/ui/Select.tsx';
import { changeExperiment, changeView } from '../lab-store.ts';
import { LabHeadline } from '../LabHeadline.tsx';
import { SetupButton } from '../setup/SetupButton.tsx';
import {
  type Crowd,
  crowdExperiment,
  type CrowdSummary,
  inputsOf,
  summaryOf,
} from './concurrent-runs.ts';
import { crowdHeadline } from './concurrent-text.ts';
import { CrowdPane, resultsWithLooks } from './CrowdPane.tsx';
import styles from './Concurrent.module.css';

const COUNTS = ['2', '5', '10', '20', '40'].map((id) => ({ id, label: id }));
const SAME = 'same';

/** `undefined` until the play of exactly these arguments has ended. */
function useOutcome(experiment: Experiment, crowd: Crowd, level: ConsistencyLevel) {
  const played = crowdExperiment(experiment, crowd, level);
  const subject = JSON.stringify(played);
  const [known, setKnown] = useState<{ subject: string; outcome: Result<CrowdSummary> }>();
  const play = useEffectEvent(async (): Promise<Result<CrowdSummary>> => {
    const answer = await simulator.play(played, { furtherSteps: LAB_STEPS_MAX });
    return answer.ok ? { ok: true, value: summaryOf(played, answer.value) } : answer;
  });
  // Plays are answered in the order of their requests, so the newest is set last.
  useEffect(() => void play().then((outcome) => setKnown({ subject, outcome })), [subject]);
  return known?.subject === subject ? known.outcome : undefined;
}

export function ConcurrentScreen({ experiment }: { readonly experiment: Experiment }) {
  const [count, setCount] = useState('20');
  const [numbered, setNumbered] = useState(SAME);
  const inputs = inputsOf(experiment).map((one) => ({
    ...one,
    id: `${one.node}.${one.parameter}`,
  }));
  const crowd = { count: Number(count), numbered: inputs.find(({ id }) => id === numbered) };
  const { level, view } = experiment;
  const other =
    view.otherLevel ?? (levelTraits[level].validatesAll ? 'causal-cut' : 'serializable');
  const [left, right] = [
    useOutcome(experiment, crowd, level),
    useOutcome(experiment, crowd, other),
  ];
  const results = resultsWithLooks([left, right].flatMap((one) => (one?.ok ? [one.value] : [])));
  const sentence =
    left?.ok && right?.ok
      ? crowdHeadline(
          crowd.count,
          { level, summary: left.value },
          { level: other, summary: right.value },
        )
      : [`${count} runs of ${experiment.dag.name} at once${left && right ? '.' : '…'}`];
  return (
    <main className={styles['screen']}>
      <LabHeadline sentence={sentence} isChanging={left === undefined || right === undefined} />
      <div className={styles['body']}>
        <CrowdPane
          level={level}
          outcome={left}
          results={results}
          onLevel={(chosen) =>
            changeExperiment({ level: chosen, view: { ...view, otherLevel: other } })
          }
        />
        <CrowdPane
          level={other}
          outcome={right}
          results={results}
          onLevel={(otherLevel) => changeView({ otherLevel })}
        />
        <aside className={styles['side']} aria-label="The runs">
          <Select label="Runs at once" choices={COUNTS} value={count} onChange={setCount} />
          <Select
            label="Inputs"
            choices={[
              { id: SAME, label: 'The same for all' },
              ...inputs.map(({ id }) => ({ id, label: `${id} = 1 … ${count}` })),
            ]}
            value={numbered}
            onChange={setNumbered}
          />
          <div>
            <SetupButton />
          </div>
          <p className={styles['quiet']}>
            Both sides begin with the experiment’s data, in which any other key is absent. Each
            shows one order of events.
          </p>
          <p>
            <b>Take Serializable where only one can win:</b> the last item, a user name, a seat, a
            transfer. Runs that compete wait for each other. For a single key,{' '}
            <code>cloud.update</code> does the same at any level. To count, merge a counter: it
            never waits.
          </p>
        </aside>
      </div>
    </main>
  );
}
