/** The runs and outside writes that a search puts in every order, with the buttons that change them. */
import type { Experiment } from '@stormglass/contract/lab';
import { namesText } from '../../../base/text/phrases.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { AddRunButton } from '../setup/AnotherRun.tsx';
import { allRuns, targetName } from '../run-dag.ts';
import { SetupButton } from '../setup/SetupButton.tsx';
import styles from './Search.module.css';

export function SideBySide({ experiment }: { readonly experiment: Experiment }) {
  const { writes } = experiment;
  const runs = [...Map.groupBy(allRuns(experiment), (run) => targetName(run))].map(
    ([name, { length }]) => `${countText(length, 'run')} of ${name}`,
  );
  return (
    <div className={styles['sideBySide']}>
      <p>
        {namesText([
          ...runs,
          ...(writes.length > 0 ? [countText(writes.length, 'outside write')] : []),
        ])}
      </p>
      <AddRunButton />
      <SetupButton />
    </div>
  );
}
