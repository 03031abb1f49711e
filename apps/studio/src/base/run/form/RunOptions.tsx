/** The options of a run: continuing a session, running without a trace, mocks, and concurrent runs. */
import { Columns2 } from 'lucide-react';
import { Switch } from 'react-aria-components';
import { Link } from 'wouter';
import { dagConcurrentAddress } from '../../address/addresses.ts';
import { changeForm, type RunForm } from '../../document/run-form-store.ts';
import { namesText } from '../../text/phrases.ts';
import { Button } from '../../ui/Button.tsx';
import { DialogWindow } from '../../ui/DialogWindow.tsx';
import styles from './RunOptions.module.css';

interface RunOptionsProps {
  readonly dag: string;
  readonly form: RunForm;
  /** The nodes that have a mock. */
  readonly mocked: readonly string[];
  /** Whether the shown run has ended and left a session to continue. */
  readonly hasSession: boolean;
  readonly onClose: () => void;
}

export function RunOptions({ dag, form, mocked, hasSession, onClose }: RunOptionsProps) {
  return (
    <DialogWindow
      title="Options of a run"
      isOpen
      onClose={onClose}
      actions={<Button onPress={onClose}>Close</Button>}
    >
      <div className={styles['options']}>
        <Option
          name="Continue the session"
          isOn={form.continuesSession}
          onChange={(continuesSession) => changeForm(dag, { continuesSession })}
        >
          {hasSession
            ? 'The next run respects what the shown run saw and wrote.'
            : 'No finished run is shown: the next run starts a new session.'}
        </Option>
        <Option
          name="Record a trace"
          isOn={form.traces}
          onChange={(traces) => changeForm(dag, { traces })}
        >
          {form.traces
            ? 'Every read, write and trigger is recorded.'
            : 'Nothing but the result is kept of the next run.'}
        </Option>
        <div className={styles['option']}>
          <Link href={dagConcurrentAddress(dag)} className={styles['link'] ?? ''}>
            <Columns2 size={16} aria-hidden />
            Concurrent runs
          </Link>
          <p className={styles['note']}>
            Many runs at once, at two levels side by side. The Lab plays them on a copy of the data.
          </p>
        </div>
        <p>
          {mocked.length === 0 ? 'No result is mocked.' : `Mocked: ${namesText(mocked)}.`} A node’s
          menu mocks its result. The time-out is among the DAG’s settings.
        </p>
      </div>
    </DialogWindow>
  );
}

interface OptionProps {
  readonly name: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
  readonly children: React.ReactNode;
}

function Option({ name, isOn, onChange, children }: OptionProps) {
  return (
    <div className={styles['option']}>
      <Switch className={styles['switch'] ?? ''} isSelected={isOn} onChange={onChange}>
        <span aria-hidden className={styles['track']}>
          <span className={styles['thumb']} />
        </span>
        {name}
      </Switch>
      <p className={styles['note']}>{children}</p>
    </div>
  );
}
