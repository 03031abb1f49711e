/** The example for a lost update that is repaired by hand, above the code that the address names. */
import { changeQuery } from '../../base/address/use-address-query.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import styles from './FunctionEditor.module.css';

const EXAMPLES = new Map([
  [
    'update',
    {
      advice: 'Replace the get and the put with one update:',
      code: 'await cloud.update(key, (count = 0) => count + 1);',
      python: 'cloud.update(key, lambda count: count + 1, 0)',
    },
  ],
  [
    'merge',
    {
      advice:
        'Replace the get and the put with a merge into a new key. Its readers must change too:',
      code: 'await cloud.merge(`${key}:count`, cloud.lattice.counter(1));\nconst count = await cloud.get(`${key}:count`);',
      python:
        'cloud.merge(f"{key}:count", cloud.lattice.counter(1))\ncount = cloud.get(f"{key}:count")',
    },
  ],
]);

interface RepairExampleProps {
  readonly repair: string | undefined;
  readonly isPython: boolean;
}

export function RepairExample({ repair, isPython }: RepairExampleProps) {
  const example = EXAMPLES.get(repair ?? '');
  if (example === undefined) return null;
  return (
    <div className={styles['notice']}>
      <Notice
        tone="info"
        data-testid="repair-example"
        actions={
          <Button size="small" variant="plain" onPress={() => changeQuery({ repair: undefined })}>
            Dismiss
          </Button>
        }
      >
        {example.advice}
        <pre className={styles['example']}>{isPython ? example.python : example.code}</pre>
        Then try the draft with <i>Send traffic</i>.
      </Notice>
    </div>
  );
}
