/** Shows what a bundle would change, asks what to do about names that are taken, and imports it. */
import { importBundle, previewBundle } from '@stormglass/client';
import {
  type Bundle,
  type BundleImported,
  type ConflictChoice,
  conflictChoices,
} from '@stormglass/contract';
import { type ReactNode, useEffect, useId, useState } from 'react';
import { useLocation } from 'wouter';
import { dagAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { changeForm, formOf, openForm } from '../../base/document/run-form-store.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { typedTexts } from '../../base/run/form/invocation-form.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { WarningList } from '../../base/ui/WarningList.tsx';
import { bundleStore } from './bundle-store.ts';
import { type ImportRow, importRows, refusalText } from './import-rows.ts';
import { readBundle, type ReadBundle } from './read-bundle.ts';
import styles from './Bundles.module.css';

const CHOICES: Readonly<Record<ConflictChoice, readonly [string, string]>> = {
  keep: ['Keep what is here', 'Only new names and keys are imported.'],
  replace: ['Replace it', 'You can restore old versions of functions and DAGs.'],
  copy: [
    'Keep both',
    'Anything that differs is imported under a new name. Existing keys are kept.',
  ],
};

function Parts({ rows }: { readonly rows: readonly ImportRow[] }) {
  return (
    // A list that scrolls must be reachable by keyboard.
    <ul className={styles['parts']} aria-label="Contents" tabIndex={0}>
      {rows.map(({ id, noun, name, outcome, text }) => (
        <li key={id}>
          <span className={styles['noun']}>{noun}</span>{' '}
          <span className={styles['name']}>{name}</span>{' '}
          <span className={styles['outcome']} data-outcome={outcome}>
            {text}
          </span>
        </li>
      ))}
    </ul>
  );
}

function Warnings({ answer }: { readonly answer: BundleImported | undefined }) {
  const { breaks, missingSecrets, warnings, dagWarnings } = answer ?? {};
  return (
    <>
      {breaks && <Notice tone="warning">The new parameters do not fit {breaks.join(', ')}.</Notice>}
      {warnings && (
        <WarningList title="Functions use APIs that do not exist here" warnings={warnings} />
      )}
      {dagWarnings && <WarningList title="A DAG may not run as drawn" warnings={dagWarnings} />}
      {missingSecrets && (
        <Notice tone="warning">
          A bundle does not contain secret values. Add {missingSecrets.join(', ')} in Settings.
        </Notice>
      )}
    </>
  );
}

interface ChoicesProps {
  readonly choices: readonly ConflictChoice[];
  readonly chosen: ConflictChoice;
  readonly onChoose: (choice: ConflictChoice) => void;
}

function Choices({ choices, chosen, onChoose }: ChoicesProps) {
  const group = useId();
  return (
    <fieldset className={styles['choices']}>
      <legend>Some names already exist with different content</legend>
      {choices.map((choice) => (
        <label key={choice} className={styles['option']}>
          <input
            type="radio"
            name={group}
            checked={choice === chosen}
            onChange={() => onChoose(choice)}
          />
          <span>
            {CHOICES[choice][0]} <small>{CHOICES[choice][1]}</small>
          </span>
        </label>
      ))}
    </fieldset>
  );
}

interface MessageProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

function Message({ title, onClose, children }: MessageProps) {
  const close = (
    <Button autoFocus onPress={onClose}>
      Close
    </Button>
  );
  return (
    <Dialog title={title} isOpen onClose={onClose} actions={close}>
      <div className={styles['stack']}>{children}</div>
    </Dialog>
  );
}

/** Fills an empty input with the arguments that came with the DAG. */
function takeArguments(dag: string, { arguments: given = {} }: Bundle): void {
  const byNode = Object.entries(given).flatMap(([node, values]) =>
    isRecord(values) ? [[node, values] as const] : [],
  );
  openForm(dag);
  if (formOf(dag).texts.size === 0)
    changeForm(dag, { texts: typedTexts(Object.fromEntries(byNode)) });
}

/** Asks the server what differs, and then what the choice would do. */
function usePreview(bundle: Bundle, choice: ConflictChoice) {
  const backend = useBackend();
  const id = useId();
  const plain = useRequest(['bundle', id], () => previewBundle(backend, bundle));
  const names = plain.problem?.type === 'names-taken' ? plain.problem['names'] : undefined;
  const taken = Array.isArray(names) ? names.map(String) : [];
  const differing = taken.length + (plain.value?.keys?.kept ?? 0);
  const onConflict = differing > 0 ? choice : undefined;
  const key = onConflict === undefined ? ['bundle', id] : ['bundle', id, onConflict];
  const { value, problem } = useRequest(key, () =>
    previewBundle(backend, { ...bundle, onConflict }),
  );
  // The last answer stays until the next has come, so that the dialog does not jump under the pointer.
  const [last, setLast] = useState(value);
  if (value !== undefined && value !== last) setLast(value);
  const answer = problem === undefined ? last : undefined;
  const isReady = problem === undefined && value !== undefined;
  return { taken, differing, onConflict, answer, problem, isReady };
}

interface ImportFormProps {
  readonly name: string;
  readonly bundle: Bundle;
  readonly onImported: (answer: BundleImported) => void;
  readonly onClose: () => void;
}

function ImportForm({ name, bundle, onImported, onClose }: ImportFormProps) {
  const backend = useBackend();
  const form = useId();
  const [choice, setChoice] = useState<ConflictChoice>('keep');
  const [enableTriggers, setEnableTriggers] = useState(false);
  const [isPending, setPending] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  const { taken, differing, onConflict, answer, problem, isReady } = usePreview(bundle, choice);
  const rows = importRows(bundle, answer, taken);
  const newTriggers = answer?.created.filter((one) => one.startsWith('triggers/')).length ?? 0;
  const message = problem === undefined ? refusal : refusalText(problem);
  async function submit() {
    setPending(true);
    const response = await importBundle(backend, { ...bundle, onConflict, enableTriggers });
    if (response.ok) return onImported(response.value);
    await reloadQueries(backend);
    setRefusal(`Nothing was imported. ${refusalText(response.problem)}`);
    setPending(false);
  }
  return (
    <Dialog
      title={`Import ${name}`}
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button slot="close">Cancel</Button>
          <Button
            type="submit"
            form={form}
            variant="primary"
            isDisabled={!isReady}
            isPending={isPending}
          >
            Import
          </Button>
        </>
      }
    >
      <form
        id={form}
        className={styles['stack']}
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady && !isPending) void submit();
        }}
      >
        <p role="status">
          {answer === undefined && problem === undefined
            ? 'Checking what would change…'
            : rows.length === 0
              ? 'This bundle is empty.'
              : 'It is imported completely or not at all, and nothing is deleted.'}
        </p>
        {rows.length > 0 && <Parts rows={rows} />}
        {differing > 0 && (
          <Choices
            choices={conflictChoices.filter(
              (candidate) => candidate !== 'copy' || taken.length > 0,
            )}
            chosen={choice}
            onChoose={setChoice}
          />
        )}
        {newTriggers > 0 && (
          <label className={styles['option']}>
            <input
              type="checkbox"
              checked={enableTriggers}
              onChange={(event) => setEnableTriggers(event.target.checked)}
            />
            <span>
              Enable {countText(newTriggers, 'new trigger')}{' '}
              <small>Endpoints then answer, and schedules run.</small>
            </span>
          </label>
        )}
        <Warnings answer={answer} />
        {message !== undefined && <Notice tone="danger">{message}</Notice>}
      </form>
    </Dialog>
  );
}

interface ImportDialogProps {
  readonly offered: readonly (File | string)[];
  readonly onClose: () => void;
}

export function ImportDialog({ offered, onClose }: ImportDialogProps) {
  const backend = useBackend();
  const mayChange = useMayChange();
  const [, navigate] = useLocation();
  const [item = ''] = offered;
  const [state, setState] = useState<{
    readonly item: File | string;
    readonly read: ReadBundle;
    readonly answer?: BundleImported;
  }>();
  useEffect(() => void readBundle(item).then((read) => setState({ item, read })), [item]);
  const name = typeof item === 'string' ? 'the pasted bundle' : item.name;
  const refuse = (reason: string) => (
    <Message title="Nothing was imported" onClose={onClose}>
      {reason}
    </Message>
  );
  if (!mayChange) return refuse('This space is read-only for you.');
  if (offered.length > 1) return refuse('Drop one bundle at a time.');
  if (state?.item !== item) return null;
  const { read, answer } = state;
  if (!read.ok) return refuse(`${typeof item === 'string' ? 'The text' : name} ${read.reason}`);
  const { bundle } = read;
  if (answer !== undefined) {
    return (
      <Message title={`Imported ${name}`} onClose={onClose}>
        <Parts rows={importRows(bundle, answer, [])} />
        <Warnings answer={answer} />
      </Message>
    );
  }
  function onImported(imported: BundleImported) {
    bundleStore.setState(({ imports }) => ({ imports: imports + 1 }));
    void reloadQueries(backend);
    setState({ item, read, answer: imported });
    if (bundle.dag === undefined) return;
    const dag = imported.copies?.[`dags/${bundle.dag.name}`]?.split('/')[1] ?? bundle.dag.name;
    takeArguments(dag, bundle);
    navigate(dagAddress(dag));
    onClose();
  }
  return <ImportForm name={name} bundle={bundle} onImported={onImported} onClose={onClose} />;
}
