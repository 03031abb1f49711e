/** Asks for the value of a wait. The experiment keeps it, so that Search resumes with it too. */
import type { OpenWait } from '@stormglass/contract';
import { type Experiment, formatMove, waitNameOf } from '@stormglass/contract/lab';
import { valueText } from '@stormglass/contract/text/short-value';
import { useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { changeExperiment, openInterleaving } from '../lab-store.ts';
import { nodeName } from '../play/cells.ts';
import { typedValue } from '../setup/typed-value.ts';
import styles from '../play/Play.module.css';

interface ResumeFormProps {
  readonly run: string;
  readonly wait: OpenWait;
  /** The steps so far. */
  readonly lines: readonly string[];
  readonly resumes: Experiment['resumes'];
}

export function ResumeForm({ run, wait, lines, resumes }: ResumeFormProps) {
  const { node, prompt, question } = wait;
  const [text, setText] = useState('');
  const { value = null, error } = typedValue(text);
  const name = nodeName({ run, node });
  return (
    <section>
      <form
        className={styles['stack']}
        onSubmit={(event) => {
          event.preventDefault();
          if (error !== undefined) return;
          changeExperiment({ resumes: { ...resumes, [waitNameOf(node)]: value } });
          openInterleaving([...lines, formatMove({ kind: 'resume', run, node, value })]);
        }}
      >
        <p role="status">
          The run is suspended at <code>{name}</code>. {prompt}
        </p>
        {question !== undefined && (
          <p>
            Question: <code>{valueText(question)}</code>
          </p>
        )}
        <Field
          label={`Value for ${name}`}
          isLabelHidden
          isMono
          hint="JSON or text. If empty, the wait times out. A search resumes with it too."
          value={text}
          error={error}
          onChange={setText}
        />
        <Button type="submit" variant="primary">
          Resume
        </Button>
      </form>
    </section>
  );
}
