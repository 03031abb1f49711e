/** Asks for the inputs without which a DAG or function cannot open. A DAG's go into its form in Edit. */
import { useState } from 'react';
import { Link } from 'wouter';
import { type Subject, subjectAddress } from '../../base/address/addresses.ts';
import { changeForm } from '../../base/document/run-form-store.ts';
import { argumentsOf } from '../../base/run/form/invocation-form.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { Inputs } from './setup/Inputs.tsx';
import { formNameOf, type MissingInputs } from './open/dag-experiment.ts';
import styles from '../../base/ui/Message.module.css';
import setupStyles from './setup/Setup.module.css';

interface AskForInputsProps {
  readonly subject: Subject;
  readonly missing: MissingInputs;
  readonly onGiven: () => void;
}

export function AskForInputs({ subject, missing, onGiven }: AskForInputsProps) {
  const { fields } = missing;
  const [texts, setTexts] = useState(missing.texts);
  const [error, setError] = useState<string>();
  function submit() {
    const inputs = argumentsOf(fields, texts);
    if (!inputs.ok) return setError([...inputs.errors.values()].join(' '));
    changeForm(formNameOf(subject), { texts });
    return onGiven();
  }
  return (
    <main className={setupStyles['asking']}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        <h2 className={styles['title']}>What should {subject.name} be called with?</h2>
        <p>
          Neither its form in Edit nor its newest run has all the inputs. No real run is started.
        </p>
        <Inputs form={{ fields, texts }} onChange={setTexts} />
        {error !== undefined && <Notice tone="danger">{error}</Notice>}
        <span className={styles['actions']}>
          <Button type="submit" variant="primary">
            Continue
          </Button>
          <Link href={subjectAddress(subject)} className={styles['link'] ?? ''}>
            Back to Edit
          </Link>
        </span>
      </form>
    </main>
  );
}
