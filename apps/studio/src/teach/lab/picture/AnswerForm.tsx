/** Asks for the result of a function that waits for something the simulator does not have. */
import type { Experiment } from '@stormglass/contract/lab';
import { useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { changeExperiment } from '../lab-store.ts';
import { typedValue } from '../setup/typed-value.ts';
import styles from '../play/Play.module.css';

export function AnswerForm({
  name,
  answers,
}: {
  readonly name: string;
  readonly answers: Experiment['answers'];
}) {
  const [text, setText] = useState('');
  const { value = null, error } = typedValue(text);
  return (
    <section>
      <form
        className={styles['stack']}
        onSubmit={(event) => {
          event.preventDefault();
          if (error === undefined) changeExperiment({ answers: { ...answers, [name]: value } });
        }}
      >
        <p role="status">
          <code>{name}</code> waits for more than <code>cloud</code>. Give it an answer:
        </p>
        <Field
          label={`Answer of ${name}`}
          isLabelHidden
          isMono
          hint="JSON or text. The function returns it."
          value={text}
          error={error}
          onChange={setText}
        />
        <Button type="submit" variant="primary">
          Answer
        </Button>
      </form>
    </section>
  );
}
