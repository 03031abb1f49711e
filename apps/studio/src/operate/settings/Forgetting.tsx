/** Forgets a person's keys and runs. */
import { useState } from 'react';
import { ForgetDialog } from '../../base/page/Forget.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Section } from './Section.tsx';
import styles from './Settings.module.css';

const linesOf = (text: string): string[] => text.split('\n').flatMap((line) => line.trim() || []);

export function Forgetting() {
  const [keys, setKeys] = useState('');
  const [prefixes, setPrefixes] = useState('');
  const [runs, setRuns] = useState('');
  const [isAsking, setAsking] = useState(false);
  const body = { keys: linesOf(keys), prefixes: linesOf(prefixes), invocations: linesOf(runs) };
  const form = (
    <li key="form">
      <div className={`${styles['facts']} ${styles['body']}`}>
        <Field label="Keys, one on each line" isMono rows={2} value={keys} onChange={setKeys} />
        <Field label="Prefixes of keys" isMono rows={2} value={prefixes} onChange={setPrefixes} />
        <Field label="Ids of runs" isMono rows={2} value={runs} onChange={setRuns} />
      </div>
    </li>
  );
  return (
    <>
      <Section
        title="Forgetting"
        purpose={
          'A deleted key stays in the history. Forgetting also removes its history, and the ' +
          'runs that touched it.'
        }
        problem={undefined}
        rows={[form]}
        empty=""
        footer={
          <Button
            isDisabled={Object.values(body).flat().length === 0}
            onPress={() => setAsking(true)}
          >
            Forget…
          </Button>
        }
      />
      {isAsking && (
        <ForgetDialog what="these keys and runs" body={body} onClose={() => setAsking(false)} />
      )}
    </>
  );
}
