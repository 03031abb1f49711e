/** Names what publishing will change, and whom it reaches. */
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { scheduleText } from '../../base/text/schedule-text.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { WarningList } from '../../base/ui/WarningList.tsx';
import { DagWarnings } from '../paths/DagWarnings.tsx';
import type { Publication } from './publication.ts';
import type { Choice } from './question-store.ts';
import dialog from '../../base/ui/Dialog.module.css';
import styles from './PublishDialog.module.css';

interface Row {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly note: string;
}

function Rows({ title, rows }: { readonly title: string; readonly rows: readonly Row[] }) {
  return (
    <table className={styles['rows']}>
      <caption>{title}</caption>
      <tbody>
        {rows.map(({ key, kind, name, note }) => (
          <tr key={key}>
            <td>{kind}</td>
            <th scope="row">{name}</th>
            <td>{note}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const changedRows = ({ changes, followers }: Publication): Row[] =>
  changes.map(({ kind, name, isNew }) => {
    const follows = kind === 'dag' && followers.includes(name);
    const note = follows ? 'follows the renamed parameters' : isNew ? 'new' : 'new version';
    return { key: `${kind} ${name}`, kind: kind === 'dag' ? 'DAG' : 'Function', name, note };
  });

const reachedRows = ({ triggers, dags, breaks }: Publication, now: Date): Row[] => [
  ...triggers.map(({ name, http, schedule, enabled, dag, function: alone }) => ({
    key: `trigger ${name}`,
    kind: schedule === undefined ? 'Endpoint' : 'Schedule',
    name: schedule === undefined ? `${http?.method} ${http?.path}` : scheduleText(schedule, now),
    note: enabled ? `runs ${dag ?? alone}` : 'switched off',
  })),
  ...dags.map((name) => ({
    key: name,
    kind: 'DAG',
    name,
    note: breaks.includes(name) ? 'no longer fits' : '',
  })),
];

interface PublishDialogProps {
  readonly question: Publication;
  readonly choose: (choice: Choice) => void;
}

export function PublishDialog({ question, choose }: PublishDialogProps) {
  const reached = reachedRows(question, nowOf(useBackend()));
  const { signatures, breaks, warnings, dagWarnings } = question;
  const isHarmful = breaks.length > 0;
  return (
    <Dialog
      title="Publish the draft?"
      isOpen
      onClose={() => choose('cancel')}
      actions={
        <>
          <Button onPress={() => choose('cancel')}>Not yet</Button>
          <Button
            variant={isHarmful ? 'danger' : 'primary'}
            data-testid="confirm-publish"
            onPress={() => choose('confirm')}
          >
            {isHarmful ? 'Publish anyway' : 'Publish'}
          </Button>
        </>
      }
    >
      <div className={dialog['form']}>
        <Rows title="It changes, all at once" rows={changedRows(question)} />
        {reached.length > 0 && <Rows title="It reaches" rows={reached} />}
        <p className={styles['quiet']}>
          {reached.length === 0 && 'No trigger or other DAG uses it. '}
          Programs that call it by name get it from their next call on.
        </p>
        {signatures.map(({ name, before, after }) => (
          <p key={name}>
            The parameters of <strong>{name}</strong> change from <code>({before.join(', ')})</code>{' '}
            to <code>({after.join(', ')})</code>. Programs that pass the old names must follow.
          </p>
        ))}
        {warnings && (
          <WarningList title="The draft uses what does not exist here" warnings={warnings} />
        )}
        <DagWarnings
          warnings={dagWarnings}
          changes={question.changes}
          onLeave={() => choose('cancel')}
        />
        {isHarmful && (
          <Notice tone="warning">
            The new parameters do not fit <strong>{breaks.join(', ')}</strong>, or its callers must
            send other arguments.
          </Notice>
        )}
      </div>
    </Dialog>
  );
}
