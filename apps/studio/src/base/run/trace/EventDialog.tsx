/** The full text of a log entry or error that is too long for its table row. */
import type { EventRecord } from '@stormglass/contract';
import stripAnsi from 'strip-ansi';
import { Button } from '../../ui/Button.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { LogLevel } from '../marks/LogLevel.tsx';
import { eventRowOf } from './event-row.ts';
import styles from './EventsPanel.module.css';

interface EventDialogProps {
  readonly record: EventRecord;
  readonly onClose: () => void;
}

export function EventDialog({ record, onClose }: EventDialogProps) {
  const { sentence, node = 'the run' } = eventRowOf(record);
  const isLog = record.kind === 'log';
  const text = isLog ? stripAnsi(record.text) : sentence;
  return (
    <Dialog
      title={`${isLog ? 'Log' : 'Failure'} of ${node}`}
      isOpen
      isWide
      onClose={onClose}
      actions={
        <>
          <CopyButton text={text} label="Copy the text" />
          <Button onPress={onClose}>Close</Button>
        </>
      }
    >
      {isLog && <LogLevel level={record.level} />}
      <pre className={styles['whole']} tabIndex={0}>
        {text}
      </pre>
    </Dialog>
  );
}
