/**
 * The dialogs behind a function's chips. A change is saved immediately, as a version with the saved code.
 * That of a new function stays in its draft.
 */
import { ifUnchanged, putFunction } from '@stormglass/client';
import type { FunctionBody, FunctionDetail } from '@stormglass/contract';
import { functionForms } from '@stormglass/core';
import { X } from 'lucide-react';
import { lazy, useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import {
  editFunction,
  type FunctionCode,
  type Language,
  loadSource,
  withCode,
} from '../../base/document/function-store.ts';
import { draftUnpublished } from '../library/create-function.ts';
import { draftOf } from '../saving/function-drafts.ts';
import { HandlerFields } from '../objective/HandlerFields.tsx';
import { functionLevelChoices } from '../objective/level-choices.ts';
import { LimitFields } from '../objective/LimitFields.tsx';
import { ObjectiveFields } from '../objective/ObjectiveFields.tsx';
import { bytesText } from '../../base/text/format-amount.ts';
import { ActionDialog, type ActionDialogProps } from '../../base/ui/ActionDialog.tsx';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Region } from '../../base/ui/Region.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { FOUND_FORM, functionFormOf, settingsOf } from './function-settings.ts';
import { withImport } from './import-line.ts';
import { loadCodeEditor } from './load-code-editor.ts';
import dialog from '../../base/ui/Dialog.module.css';
import styles from './FunctionChips.module.css';
import { RunNameField } from '../objective/RunNameField.tsx';

const CodeEditor = lazy(loadCodeEditor);

export type OpenChip =
  | { readonly kind: 'package'; readonly name: string }
  | { readonly kind: 'new-package' | 'files' | 'env' | 'settings' };

interface Props {
  readonly saved: FunctionDetail;
  readonly code: FunctionCode;
  /** Opens another of these dialogs in its place. */
  readonly onOpen: (chip: OpenChip) => void;
  readonly onClose: () => void;
}

/** Resolves to the reason for a refusal. */
async function saveWith(
  backend: Backend,
  saved: FunctionDetail,
  change: Partial<FunctionBody>,
): Promise<string | undefined> {
  if (saved.version === 0) {
    const body = withCode(saved, draftOf(backend, saved.name) ?? saved);
    return draftUnpublished(backend, saved.name, { ...body, ...change });
  }
  const response = await putFunction(
    backend,
    saved.name,
    { ...saved, ...change },
    ifUnchanged(saved),
  );
  await loadSource(backend, saved.name);
  return response.ok ? undefined : response.problem.detail;
}

/** Unlike code, what these dialogs change has no draft. */
function PublishingDialog({
  saved,
  children,
  ...props
}: Omit<ActionDialogProps, 'action'> & Pick<Props, 'saved'>) {
  return (
    <ActionDialog {...props} action="Save">
      {children}
      <p>
        {saved.version === 0
          ? 'The function is new, so this is part of its draft.'
          : 'Save publishes this immediately, for every caller. A draft of the code stays a draft.'}
      </p>
    </ActionDialog>
  );
}

function PackageVersion({ name, saved, onClose }: Props & { readonly name: string }) {
  const backend = useBackend();
  const [range, setRange] = useState(saved.packages?.[name] ?? '');
  const isPython = saved.language === 'python';
  const perform = () => {
    const all = Object.entries({ ...saved.packages, [name]: range.trim() });
    const packages = Object.fromEntries(all.filter(([, one]) => !isPython || one !== ''));
    return saveWith(backend, saved, { packages });
  };
  return (
    <PublishingDialog
      saved={saved}
      title={`Version of ${name}`}
      perform={perform}
      onClose={onClose}
    >
      <Field
        label={isPython ? 'Version or range' : 'Version, range or tag'}
        hint={
          isPython
            ? 'Such as 2.1.0, >=2 or *. To drop the package, leave this empty.'
            : 'Such as 4.1.0, ^4 or latest. To drop the package, delete its import.'
        }
        isMono
        autoFocus
        value={range}
        onChange={setRange}
      />
    </PublishingDialog>
  );
}

function NewPackage({ saved, code, onClose }: Props) {
  const backend = useBackend();
  const [name, setName] = useState('');
  const perform = async () => {
    const source = withImport(code.source, name.trim());
    if (source === undefined) return 'Give the name of a package on npm, without a version.';
    editFunction(backend, saved.name, { source, language: code.language });
    return undefined;
  };
  return (
    <ActionDialog title="Add a package" action="Import" perform={perform} onClose={onClose}>
      <Field
        label="Name on npm"
        hint="This adds the import. The next run installs it."
        placeholder="zod"
        isMono
        autoFocus
        value={name}
        onChange={setName}
      />
    </ActionDialog>
  );
}

/** A name on PyPI need not be that of its module, so nothing follows from an import. */
function NewPythonPackage({ saved, onClose }: Props) {
  const backend = useBackend();
  const [text, setText] = useState('');
  const perform = async () => {
    const [, name, range = ''] =
      /^([\w.-]+(?:\[[^\]]*\])?)\s*([<>=!~].*)?$/u.exec(text.trim()) ?? [];
    if (name === undefined) return 'Give one package, such as numpy or numpy>=2.';
    if (saved.language !== 'python' && saved.version > 0)
      return 'Publish the function as Python first.';
    return saveWith(backend, saved, { packages: { ...saved.packages, [name]: range || '*' } });
  };
  return (
    <PublishingDialog saved={saved} title="Add a package" perform={perform} onClose={onClose}>
      <Field
        label="Package"
        hint="As for pip, with or without a range. The server installs only wheels."
        placeholder="numpy>=2"
        isMono
        autoFocus
        value={text}
        onChange={setText}
      />
    </PublishingDialog>
  );
}

const OF_BOTH: ReadonlySet<string> = new Set(['ports', 'lambda', 'lambda-1.0']);
const OF_PYTHON: ReadonlySet<string> = new Set(['openlambda', 'cloudburst']);

const callFormsOf = (language: Language) =>
  [
    { id: FOUND_FORM, label: 'As its source tells' },
    ...functionForms
      .filter((id) => OF_BOTH.has(id) || OF_PYTHON.has(id) === (language === 'python'))
      .map((id) => ({ id, label: id })),
  ] as const;

const STREAMED_BODIES = [
  { id: 'events', label: 'Events and JSON lines' },
  { id: 'all', label: 'All types' },
] as const;

const KEY_ORIGINS = [
  { id: 'own', label: 'My own, or UUIDs' },
  { id: 'drawn', label: 'Made by a package from random bytes' },
] as const;

function languageOfFile(path: string): Language {
  if (path.endsWith('.py')) return 'python';
  return path.endsWith('ts') ? 'typescript' : 'javascript';
}

function Settings({ saved, onOpen, onClose }: Props) {
  const backend = useBackend();
  const [form, setForm] = useState(functionFormOf(saved));
  // Another dialog would drop what was typed here.
  const isChanged = JSON.stringify(form) !== JSON.stringify(functionFormOf(saved));
  const perform = async () => {
    const settings = settingsOf(form, saved.language);
    return typeof settings === 'string' ? settings : saveWith(backend, saved, settings);
  };
  return (
    <PublishingDialog
      saved={saved}
      title={`Settings of ${saved.name}`}
      perform={perform}
      onClose={onClose}
    >
      <div className={dialog['pair']}>
        <Field
          label="Timeout in ms"
          inputMode="numeric"
          autoFocus
          value={form.timeout}
          onChange={(timeout) => setForm({ ...form, timeout })}
        />
        <Field
          label="Memory in MB"
          inputMode="numeric"
          value={form.memory}
          onChange={(memory) => setForm({ ...form, memory })}
        />
      </div>
      <Select
        label="Level"
        choices={functionLevelChoices}
        value={form.consistency}
        onChange={(consistency) => setForm({ ...form, consistency })}
      />
      <RunNameField form={form} onChange={setForm} example="parameter.id" />
      <HandlerFields form={form} onChange={setForm} />
      <LimitFields form={form} onChange={setForm} keyExample="parameter.field" />
      <ObjectiveFields form={form} onChange={setForm} />
      <div className={dialog['pair']}>
        <Field
          label="Labels that it needs"
          hint="Its machine must have them all in LABELS. Empty: any machine"
          isMono
          value={form.needs}
          onChange={(needs) => setForm({ ...form, needs })}
        />
        <Select
          label="Streaming of fetched bodies"
          choices={STREAMED_BODIES}
          value={form.streamFetch ? 'all' : 'events'}
          onChange={(id) => setForm({ ...form, streamFetch: id === 'all' })}
        />
      </div>
      <div className={dialog['pair']}>
        <Field
          label="Export to call"
          hint="Only if the source has several"
          isMono
          value={form.export}
          onChange={(name) => setForm({ ...form, export: name })}
        />
        <Select
          label="Form of the call"
          choices={callFormsOf(saved.language)}
          value={form.callForm}
          onChange={(callForm) => setForm({ ...form, callForm })}
        />
      </div>
      <Select
        label="Idempotency keys of its requests"
        choices={KEY_ORIGINS}
        value={form.idempotencyKeys}
        onChange={(idempotencyKeys) => setForm({ ...form, idempotencyKeys })}
      />
      <div className={dialog['pair']}>
        <Button isDisabled={isChanged} onPress={() => onOpen({ kind: 'env' })}>
          Environment variables…
        </Button>
        <Button isDisabled={isChanged} onPress={() => onOpen({ kind: 'files' })}>
          Files…
        </Button>
      </div>
    </PublishingDialog>
  );
}

function Files({ saved, onClose }: Props) {
  const backend = useBackend();
  const [files, setFiles] = useState(new Map(Object.entries(saved.files ?? {})));
  const [chosen, setChosen] = useState('');
  const [newPath, setNewPath] = useState('');
  const shown = files.has(chosen) ? chosen : [...files.keys()][0];
  const put = (path: string, text: string) => setFiles((all) => new Map(all).set(path, text));
  const add = () => {
    const path = newPath.trim().replace(/^\.\//u, '');
    put(path, files.get(path) ?? '');
    setChosen(path);
    setNewPath('');
  };
  const perform = async () => {
    if (newPath.trim() === '')
      return saveWith(backend, saved, { files: Object.fromEntries(files) });
    return 'Add the new file first, or clear its path.';
  };
  return (
    <PublishingDialog
      saved={saved}
      title={`Files of ${saved.name}`}
      isWide
      perform={perform}
      onClose={onClose}
    >
      <div className={styles['variable']}>
        {shown !== undefined && (
          <>
            <Select
              label="File"
              choices={[...files.keys()].map((id) => ({ id, label: id }))}
              value={shown}
              onChange={setChosen}
            />
            <IconButton
              label={`Remove ${shown}`}
              onPress={() => setFiles(new Map([...files].filter(([path]) => path !== shown)))}
            >
              <X size={16} aria-hidden />
            </IconButton>
          </>
        )}
        <Field
          label="New path"
          placeholder={saved.language === 'python' ? 'prices.py' : 'prices.js'}
          isMono
          value={newPath}
          onChange={setNewPath}
        />
        <Button isDisabled={newPath.trim() === ''} onPress={add}>
          Add
        </Button>
      </div>
      {shown !== undefined && (
        <div className={styles['file']}>
          <Region>
            <CodeEditor
              key={shown}
              label={`Code of ${shown}`}
              source={files.get(shown) ?? ''}
              language={languageOfFile(shown)}
              problem={undefined}
              beside={{ project: saved.project }}
              onChange={(text) => put(shown, text)}
            />
          </Region>
        </div>
      )}
      <Blobs blobs={Object.entries(saved.blobs ?? {})} />
    </PublishingDialog>
  );
}

const BLOBS_NAMED_MAX = 3;

/** The largest of the files that the editor cannot open. */
function Blobs({ blobs }: { readonly blobs: readonly [string, { readonly bytes: number }][] }) {
  if (blobs.length === 0) return null;
  const named = blobs
    .toSorted(([, a], [, b]) => b.bytes - a.bytes)
    .slice(0, BLOBS_NAMED_MAX)
    .map(([path, { bytes }]) => `${path} (${bytesText(bytes)})`);
  const more = blobs.length > named.length ? ` and ${blobs.length - named.length} more` : '';
  return (
    <p>
      Large and binary files, which only a deploy changes: {named.join(', ')}
      {more}.
    </p>
  );
}

interface Row {
  readonly id: number;
  readonly name: string;
  readonly kind: 'text' | 'secret';
  readonly value: string;
}

const KINDS = [
  { id: 'text', label: 'Text' },
  { id: 'secret', label: 'Secret' },
] as const;
const emptyRow = (id: number): Row => ({ id, name: '', kind: 'text', value: '' });

const rowsOf = (env: NonNullable<FunctionDetail['env']>): readonly Row[] =>
  Object.entries(env).map(([name, value], id) =>
    typeof value === 'string'
      ? { id, name, kind: 'text', value }
      : { id, name, kind: 'secret', value: value.$secret },
  );

function Environment({ saved, onClose }: Props) {
  const backend = useBackend();
  const [rows, setRows] = useState(saved.env === undefined ? [emptyRow(0)] : rowsOf(saved.env));
  const change = (row: Row, part: Partial<Row>) =>
    setRows(rows.map((other) => (other === row ? { ...other, ...part } : other)));
  const perform = async () => {
    const filled = rows.filter(({ name, value }) => name !== '' || value !== '');
    const env = Object.fromEntries(
      filled.map(({ name, kind, value }) => [
        name.trim(),
        kind === 'text' ? value : { $secret: value },
      ]),
    );
    if (Object.hasOwn(env, '') || Object.keys(env).length < filled.length)
      return 'Each variable needs a unique name.';
    return saveWith(backend, saved, { env });
  };
  return (
    <PublishingDialog
      saved={saved}
      title={`${saved.language === 'python' ? 'os.environ' : 'process.env'} of ${saved.name}`}
      isWide
      perform={perform}
      onClose={onClose}
    >
      {rows.map((row, index) => (
        <div
          key={row.id}
          className={styles['variable']}
          role="group"
          aria-label={`Variable ${index + 1}`}
        >
          <Field label="Name" isMono value={row.name} onChange={(name) => change(row, { name })} />
          <Select
            label="Kind"
            choices={KINDS}
            value={row.kind}
            onChange={(kind) => change(row, { kind })}
          />
          <Field
            label={row.kind === 'text' ? 'Value' : 'Name of the secret'}
            isMono
            value={row.value}
            onChange={(value) => change(row, { value })}
          />
          <IconButton
            label={`Remove ${row.name}`}
            onPress={() => setRows(rows.filter((other) => other !== row))}
          >
            <X size={16} aria-hidden />
          </IconButton>
        </div>
      ))}
      <div>
        <Button
          size="small"
          onPress={() => setRows([...rows, emptyRow((rows.at(-1)?.id ?? 0) + 1)])}
        >
          Add a variable
        </Button>
      </div>
    </PublishingDialog>
  );
}

export function ChipDialog({ open, ...props }: Props & { readonly open: OpenChip }) {
  if (open.kind === 'package') return <PackageVersion name={open.name} {...props} />;
  if (open.kind === 'new-package' && props.code.language === 'python')
    return <NewPythonPackage {...props} />;
  const Shown = { 'new-package': NewPackage, files: Files, env: Environment, settings: Settings }[
    open.kind
  ];
  return <Shown {...props} />;
}
