/** Names what publishing will change, and whom it reaches. It asks a new DAG for its name. */
import type { TriggerBody } from '@stormglass/contract';
import { useId, useState } from 'react';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { hasBlockName } from '../../base/document/block-functions.ts';
import { renameDocument } from '../../base/document/rename-document.ts';
import { scheduleText } from '../../base/text/schedule-text.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { FIXED_KEY_EFFECT } from '../../base/document/fixed-key.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { WarningList } from '../../base/ui/WarningList.tsx';
import { withCode } from '../paths/Words.tsx';
import { DagWarnings } from './DagWarnings.tsx';
import { followInAddress } from './catch-up.ts';
import { ForgottenNotices } from './ForgottenNotices.tsx';
import type { Change, Publication } from './publication.ts';
import type { Choice } from './question-store.ts';
import { BlockChanges } from '../../base/diff/BlockChanges.tsx';
import dialog from '../../base/ui/Dialog.module.css';
import styles from './PublishDialog.module.css';

const ReplayPanel = lazyComponent(
  async () => (await import('./replay/ReplayPanel.tsx')).ReplayPanel,
);

interface Row {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly note: string;
  readonly lines?: readonly string[] | undefined;
}

function Rows({ title, rows }: { readonly title: string; readonly rows: readonly Row[] }) {
  return (
    <table className={styles['rows']}>
      <caption>{title}</caption>
      <tbody>
        {rows.map(({ key, kind, name, note, lines }) => (
          <tr key={key}>
            <td>{kind}</td>
            <th scope="row">
              {name}
              {lines?.map((line) => (
                <small key={line}>{line}</small>
              ))}
            </th>
            <td>{note}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function triggerLines({ http, schedule, enabled }: TriggerBody, now: Date): string[] {
  const callers = http?.auth === 'none' ? 'everybody' : 'whoever has an API key';
  return [
    ...(http ? [`${http.method} ${http.path}, for ${callers}`] : []),
    ...(schedule ? [scheduleText(schedule, now)] : []),
    ...(enabled === false ? ['Switched off'] : []),
  ];
}

const isOfBlock = ({ kind, name }: Change): boolean => kind === 'function' && hasBlockName(name);

const changedRows = ({ changes, followers, open }: Publication, typed: string, now: Date): Row[] =>
  changes
    .filter((change) => !(change.isNew && isOfBlock(change)))
    .map(({ kind, name, isNew, body }) => {
      const key = `${kind} ${name}`;
      if (kind === 'trigger') {
        const note = body === undefined ? 'deleted' : isNew ? 'new' : 'changed';
        return { key, kind: 'Trigger', name, note, lines: body && triggerLines(body, now) };
      }
      if (kind === 'function')
        return { key, kind: 'Function', name, note: isNew ? 'new' : 'new code' };
      const note = followers.includes(name)
        ? 'follows the renamed parameters'
        : isNew
          ? 'new'
          : 'new version';
      return name === open?.name
        ? { key, kind: 'DAG', name: typed || name, note, lines: open.lines }
        : { key, kind: 'DAG', name, note };
    });

const reachedRows = ({ triggers, dags, breaks, resumers = [] }: Publication, now: Date): Row[] => [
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
  ...resumers.map(({ name, incompatibility }) => ({
    key: `resumer ${name}`,
    kind: 'DAG',
    name,
    note: incompatibility === undefined ? 'resumes its runs' : 'no longer fits',
  })),
];

interface PublishDialogProps {
  readonly question: Publication;
  readonly choose: (choice: Choice) => void;
}

export function PublishDialog({ question, choose }: PublishDialogProps) {
  const backend = useBackend();
  const reached = reachedRows(question, nowOf(backend));
  const { open, changes } = question;
  const isNew = changes.some(
    (change) => change.kind === 'dag' && change.name === open?.name && change.isNew,
  );
  const form = useId();
  const [text, setText] = useState((isNew ? open?.proposed : undefined) ?? open?.name ?? '');
  const [error, setError] = useState<string>();
  async function confirm() {
    const name = text.trim();
    if (isNew && open !== undefined && name !== open.name) {
      const refusal = await renameDocument(backend, name);
      setError(refusal);
      if (refusal !== undefined) return;
      followInAddress(open.name, name);
    }
    choose('confirm');
  }
  const { signatures, breaks, warnings, dagWarnings, fixedKeys = [], forgotten = [] } = question;
  const unfit =
    question.resumers?.filter(({ incompatibility }) => incompatibility !== undefined) ?? [];
  const isHarmful = breaks.length + unfit.length + forgotten.length > 0;
  return (
    <Dialog
      title="Publish the draft?"
      isOpen
      isWide={question.replay !== undefined}
      onClose={() => choose('cancel')}
      actions={
        <>
          <Button onPress={() => choose('cancel')}>Not yet</Button>
          <Button
            variant={isHarmful ? 'danger' : 'primary'}
            data-testid="confirm-publish"
            type="submit"
            form={form}
          >
            {isHarmful ? 'Publish anyway' : 'Publish'}
          </Button>
        </>
      }
    >
      <form
        id={form}
        className={dialog['form']}
        onSubmit={(event) => {
          event.preventDefault();
          void confirm();
        }}
      >
        <Suspense>{question.replay && <ReplayPanel {...question.replay} />}</Suspense>
        {isNew && (
          <Field
            label="Name of the DAG"
            isMono
            autoFocus
            isSelectedAtFirst
            hint="Programs call it by this name."
            data-testid="publish-name"
            value={text}
            error={error}
            onChange={(value) => {
              setText(value);
              setError(undefined);
            }}
          />
        )}
        <ForgottenNotices forgotten={forgotten} />
        <Rows
          title="It changes all of these together"
          rows={changedRows(question, text.trim(), nowOf(backend))}
        />
        <BlockChanges changes={open?.blocks ?? []} />
        {reached.length > 0 && <Rows title="It reaches" rows={reached} />}
        <p className={styles['quiet']}>
          {reached.length === 0 &&
            changes.every(({ kind }) => kind !== 'trigger') &&
            'No trigger or other DAG uses it. '}
          Programs that call it by name get it from their next call on.
        </p>
        {signatures.map(({ name, before, after }) => (
          <p key={name}>
            The parameters of <strong>{name}</strong> change from <code>({before.join(', ')})</code>{' '}
            to <code>({after.join(', ')})</code>. Programs that pass the old names must be updated.
          </p>
        ))}
        {warnings && (
          <WarningList title="The draft uses APIs that do not exist here" warnings={warnings} />
        )}
        <DagWarnings
          warnings={dagWarnings}
          changes={question.changes}
          onLeave={() => choose('cancel')}
          onEdited={() => choose('edited')}
        />
        {fixedKeys.map(({ node, name }) => (
          <Notice key={node} tone="warning" data-testid="fixed-key">
            The <code>{name}</code> of <strong>{node}</strong> {FIXED_KEY_EFFECT}
          </Notice>
        ))}
        {unfit.map(({ name, incompatibility = '' }) => (
          <Notice key={name} tone="warning" data-testid="unfit-resumer">
            <strong>{name}</strong> will resume no new run until you change its <i>Resume a run</i>.{' '}
            {withCode(incompatibility)}
          </Notice>
        ))}
        {breaks.length > 0 && (
          <Notice tone="warning">
            The new parameters do not fit <strong>{breaks.join(', ')}</strong>, or its callers must
            send other arguments.
          </Notice>
        )}
      </form>
    </Dialog>
  );
}
