/** Stands in for the result while there is no rule that works. */
import { offeredRules } from '@stormglass/contract/lab';
import { Button } from '../../../base/ui/Button.tsx';
import { changeExperiment } from '../lab-store.ts';
import { RuleInputs } from './RuleInputs.tsx';
import styles from './Search.module.css';

export function RuleHelp({ hasOffers }: { readonly hasOffers: boolean }) {
  return (
    <div className={styles['message']}>
      {hasOffers && (
        <>
          <h3>Pick a rule</h3>
          <div className={styles['offers']}>
            {offeredRules.map((rule) => (
              <Button key={rule.title} onPress={() => changeExperiment({ rule })}>
                {rule.title}
              </Button>
            ))}
          </div>
        </>
      )}
      <h3>{hasOffers ? 'Or write one. It' : 'A rule'} returns true while all is well</h3>
      <RuleInputs />
    </div>
  );
}
