/** How a program calls the open DAG: its URL, and a `curl` line of the current example. */
import type { DagDetail } from '@stormglass/contract';
import { useStore } from 'zustand';
import {
  BASE_PATH,
  IS_BASE_UNKNOWN_TO_SERVER,
  serverUrl,
  withBase,
} from '../../address/base-path.ts';
import { useBackend } from '../../backend/backend.ts';
import { useRun } from '../../backend/run-store.ts';
import { useAuth } from '../../backend/use-rights.ts';
import { formOf, runFormStore } from '../../document/run-form-store.ts';
import type { Callees } from '../../document/callees.ts';
import { Button } from '../../ui/Button.tsx';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { Notice } from '../../ui/Notice.tsx';
import { curlLine, type DagCall, invocationsUrl } from './curl-line.ts';
import { argumentFieldsOf, readArguments } from './invocation-form.ts';
import { invocationBodyOf } from './start-run.ts';
import styles from './CallDialog.module.css';

interface CallDialogProps {
  readonly dag: DagDetail;
  readonly functions: Callees;
  readonly isSaved: boolean;
  readonly onClose: () => void;
}

export function CallDialog({ dag, functions, isSaved, onClose }: CallDialogProps) {
  const { name } = dag;
  const { space } = useBackend();
  const person = useAuth((auth) => auth.person);
  const form = useStore(runFormStore, (forms) => forms.get(name)) ?? formOf(name);
  const session = useRun((run) => (run.dag === name ? run.outcome?.session : undefined));
  const inputs = readArguments(argumentFieldsOf(dag, functions), form.texts);
  const call: DagCall = {
    origin: serverUrl(),
    space: space ?? person?.space ?? 'main',
    dag: name,
    body: invocationBodyOf(form, inputs.arguments, form.continuesSession ? session : undefined),
    // Only a server that has a token signs people in.
    needsToken: typeof person?.until === 'string',
  };
  const [firstError] = inputs.errors.values();
  return (
    <Dialog
      title={`Call ${name}`}
      isWide
      isOpen
      onClose={onClose}
      actions={<Button onPress={onClose}>Close</Button>}
    >
      <div className={styles['stack']}>
        {!isSaved && (
          <Notice tone="warning">A call runs what is published, without your draft.</Notice>
        )}
        {firstError !== undefined && (
          <Notice tone="warning">The line leaves out an input. {firstError}</Notice>
        )}
        <Snippet title="POST to this URL" label="Copy the URL" text={invocationsUrl(call)} />
        <Snippet title="With the example" label="Copy the curl line" text={curlLine(call)} />
        {call.needsToken && (
          <p>
            Set <code>STORMGLASS_TOKEN</code> to the server’s token first.{' '}
            {person?.role === 'owner'
              ? 'A server for a class keeps it in the file token of its data folder.'
              : 'Only the owner of the server has it.'}
          </p>
        )}
        {IS_BASE_UNKNOWN_TO_SERVER && (
          <p>
            Addresses in answers, such as <code>Location</code>, lack this server’s path. To add it,
            let the proxy send <code>X-Forwarded-Prefix: {BASE_PATH}</code>.
          </p>
        )}
        <p>
          The answer has the result, and comes when the run’s writes are committed.{' '}
          <a href={withBase('/docs')} target="_blank" rel="noreferrer">
            All routes and options
          </a>
        </p>
      </div>
    </Dialog>
  );
}

function Snippet({ title, label, text }: Readonly<Record<'title' | 'label' | 'text', string>>) {
  return (
    <figure className={styles['snippet']} aria-label={title}>
      <figcaption>
        {title}
        <CopyButton text={text} label={label} isLabelShown />
      </figcaption>
      <pre tabIndex={0}>{text}</pre>
    </figure>
  );
}
