/** Asks for the response to a request, since the Lab sends nothing. */
import type { Experiment, LabResponse, PlayResult } from '@stormglass/contract/lab';
import { useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { changeExperiment } from '../lab-store.ts';
import { typedValue } from '../setup/typed-value.ts';
import styles from '../play/Play.module.css';

interface ResponseFormProps {
  readonly request: PlayResult['unanswered'][number];
  readonly responses: Experiment['responses'];
}

const FAILURE = { code: 'fetch-failed', message: 'The service cannot be reached.' };

export function ResponseForm({
  request: { node, method, url },
  responses = [],
}: ResponseFormProps) {
  const [status, setStatus] = useState('200');
  const [text, setText] = useState('');
  const { value = '', error } = typedValue(text);
  const statusError = /^[2-5]\d\d$/u.test(status) ? undefined : 'A status is 200 to 599.';
  const add = (response: Omit<LabResponse, 'url'>): void =>
    changeExperiment({ responses: [...responses, { method, url, ...response }] });
  return (
    <section>
      <form
        className={styles['stack']}
        onSubmit={(event) => {
          event.preventDefault();
          if ((error ?? statusError) === undefined) add({ status: Number(status), body: value });
        }}
      >
        <p role="status">
          <code>{node}</code> waits for a response. The Lab sends nothing, so give it one:
          <code className={styles['address']}>
            {method} {url}
          </code>
        </p>
        <Field label="Status" isMono value={status} error={statusError} onChange={setStatus} />
        <Field
          label="Body"
          isMono
          hint="JSON or text."
          value={text}
          error={error}
          onChange={setText}
        />
        <div className={styles['buttons']}>
          <Button type="submit" variant="primary">
            Respond
          </Button>
          <Button onPress={() => add({ error: FAILURE })}>Let it fail</Button>
        </div>
      </form>
    </section>
  );
}
