/** The screen that plays up to 40 concurrent runs of the DAG from the same data, at one level or at two. */
import type { Experiment } from '@stormglass/contract/lab';
import { allLevels, levelTraits } from '@stormglass/core';
import { useState } from 'react';
import { Select } from '../../../base/ui/Select.tsx';
import { useAddressQuery } from '../../../base/address/use-address-query.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { HeadlineBand } from '../../../inspect/step/HeadlineBand.tsx';
import { mapBoth } from '../compare/differences.ts';
import { SideLevel, TwoLevels } from '../compare/TwoLevels.tsx';
import { changeView, labStore } from '../lab-store.ts';
import { StripRow } from '../strip/StripRow.tsx';
import { useIsNarrow } from '../use-is-narrow.ts';
import { inputsOf } from './concurrent-runs.ts';
import { crowdHeadline, crowdOutcome } from './concurrent-text.ts';
import { CrowdPicture } from './CrowdPicture.tsx';
import { useCrowdOutcomes } from './use-crowd-outcomes.ts';
import stepStyles from '../../../inspect/step/Step.module.css';
import styles from '../Lab.module.css';

const COUNTS = [2, 5, 10, 20, 40];
const SAME = 'same';

export function ConcurrentScreen({ experiment }: { readonly experiment: Experiment }) {
  const [first] = useState(() => labStore.getState().open?.origin.many ?? 20);
  const [count, setCount] = useState(String(first));
  const counts = [...new Set([...COUNTS, first])]
    .toSorted((a, b) => a - b)
    .map((one) => ({ id: String(one), label: String(one) }));
  const [numbered, setNumbered] = useState(SAME);
  const inputs = inputsOf(experiment).map((input) => ({
    ...input,
    id: `${input.node}.${input.parameter}`,
  }));
  const crowd = { count: Number(count), numbered: inputs.find(({ id }) => id === numbered) };
  const { level, view } = experiment;
  const other =
    view.otherLevel ?? (levelTraits[level].validatesAll ? 'causal-cut' : 'serializable');
  const [hasTwo, setTwo] = useState(true);
  const isNarrow = useIsNarrow();
  const both = [other, level] as const;
  const outcomes = useCrowdOutcomes(experiment, crowd, [level, other]);
  const [left, right] = [outcomes[other], outcomes[level]];
  const head = `${count} concurrent runs of ${experiment.dag.name}`;
  const sentence =
    hasTwo && left?.ok && right?.ok
      ? crowdHeadline(
          crowd.count,
          { level, summary: right.value },
          { level: other, summary: left.value },
        )
      : [
          right?.ok && !hasTwo
            ? `${head}: ${countText(right.value.lostUpdates, 'lost update')}.`
            : `${head}${left && right ? '.' : '…'}`,
        ];
  const pictures = mapBoth(both, (sideLevel, at) => (
    <CrowdPicture
      key={at}
      experiment={experiment}
      level={sideLevel}
      outcome={outcomes[sideLevel]}
      isCompact={hasTwo}
      title={hasTwo ? <SideLevel both={both} side={at} /> : <b>{levelWords(sideLevel)}</b>}
    />
  ));
  return (
    <main className={`${stepStyles['step']} ${styles['lab']}`}>
      <HeadlineBand
        sentence={sentence}
        speech={left && right ? undefined : 'sampled'}
        isPresenting={useAddressQuery()['present'] === '1'}
        facts={
          <>
            <span>One order of events, from the experiment’s data</span>
            <span>
              <Button variant="link" onPress={() => changeView({ mode: 'play' })}>
                Back to one step at a time
              </Button>
            </span>
          </>
        }
      >
        <div className={styles['counts']}>
          <Select label="Number of runs" choices={counts} value={count} onChange={setCount} />
          <Select
            label="Inputs"
            choices={[
              { id: SAME, label: 'The same for all' },
              ...inputs.map(({ id }) => ({ id, label: `${id} = 1 … ${count}` })),
            ]}
            value={numbered}
            onChange={setNumbered}
          />
        </div>
      </HeadlineBand>
      <StripRow
        subject="These runs"
        level={level}
        other={hasTwo ? other : undefined}
        outcomes={Object.fromEntries(
          allLevels.map((sideLevel) => [
            sideLevel,
            outcomes[sideLevel] && crowdOutcome(outcomes[sideLevel]),
          ]),
        )}
        onToggle={() => setTwo(!hasTwo)}
      />
      <div className={stepStyles['middle']} data-region>
        {hasTwo ? <TwoLevels both={both} isNarrow={isNarrow} pictures={pictures} /> : pictures[1]}
      </div>
      <p className={styles['advice']}>
        <b>Take Serializable where only one can win:</b> the last item, a user name, a seat. For a
        single key, <code>cloud.update</code> does the same at any level. To count, merge a counter:
        it never waits.
      </p>
    </main>
  );
}
