/** A function's page: its workbench, the DAGs and triggers that use it, and its runs. */
import { getFunction } from '@stormglass/client';
import type { FunctionDetail } from '@stormglass/contract';
import { Trash2 } from 'lucide-react';
import { lazy, useEffect, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { loadCodeEditor } from '../../author/editor/load-code-editor.ts';
import { DeleteFunction } from '../../author/library/DeleteFunction.tsx';
import { Questions } from '../../author/saving/Questions.tsx';
import { publishFunction } from '../../author/saving/publish.ts';
import { Workbench } from '../../author/workbench/Workbench.tsx';
import {
  DELETED_ADDRESS,
  functionAddress,
  FUNCTIONS_ADDRESS,
} from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { followFunctionRename } from '../../base/document/follow-function-rename.ts';
import {
  loadFunctionList,
  unpublishedOf,
  useFunctions,
} from '../../base/document/function-store.ts';
import { useHasPython } from '../../base/document/use-has-python.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectTabs, ToLab } from '../../base/page/SubjectTabs.tsx';
import { IconButton } from '../../base/ui/Button.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Region } from '../../base/ui/Region.tsx';
import { HEALTH_INTERVAL_MS } from '../../base/backend/use-health.ts';
import { FunctionUse } from './FunctionUse.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Function.module.css';

const CodeEditor = lazy(loadCodeEditor);

/** The published function. The address follows a rename, made here or elsewhere. */
function usePublished(name: string) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const isUnlisted = useFunctions(({ functions }) => functions?.has(name) === false);
  const found = useRequest(
    ['function', name, isUnlisted],
    () => getFunction(backend, name),
    HEALTH_INTERVAL_MS,
  );
  const { name: current = name, etag } = found.value ?? {};
  // The editor learns from the list that somebody else has published.
  useEffect(() => void loadFunctionList(backend), [backend, etag]);
  useEffect(() => {
    if (current === name) return;
    followFunctionRename(backend, name, current);
    navigate(functionAddress(current), { replace: true });
  }, [backend, current, name, navigate]);
  return { ...found, value: current === name ? found.value : undefined };
}

function EditedCode({ name }: { readonly name: string }) {
  const backend = useBackend();
  useCommandKeys({ save: () => void publishFunction(backend, name) });
  return (
    <>
      <Workbench name={name} isTitleHidden />
      <Questions />
    </>
  );
}

function DeleteButton({ published }: { readonly published: FunctionDetail }) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <IconButton label={`Delete ${published.name}`} onPress={() => setAsking(true)}>
        <Trash2 size={16} aria-hidden />
      </IconButton>
      {isAsking && <DeleteFunction summary={published} onClose={() => setAsking(false)} />}
    </>
  );
}

export function FunctionScreen({ name }: { readonly name: string }) {
  const isNew = useFunctions((state) => unpublishedOf(state, name) !== undefined);
  if (!isNew) return <PublishedFunction name={name} />;
  return (
    <Page title={name} section="Functions" subject={name}>
      <div className={styles['code']}>
        <Region>
          <EditedCode name={name} />
        </Region>
      </div>
    </Page>
  );
}

function PublishedFunction({ name }: { readonly name: string }) {
  const mayChange = useMayChange();
  const { value: published, problem } = usePublished(name);
  const hasPython = useHasPython([{ function: name }]);
  const subject = { kind: 'function', name } as const;
  if (problem?.type === 'function-not-found') {
    return (
      <Page title={name} section="Functions">
        <p className={page['empty']}>
          There is no function <code>{name}</code>. See{' '}
          <Link href={FUNCTIONS_ADDRESS}>all functions</Link>, or{' '}
          <Link href={DELETED_ADDRESS}>the deleted ones</Link>.
        </p>
      </Page>
    );
  }
  return (
    <Page
      title={name}
      section="Functions"
      subject={name}
      tabs={<SubjectTabs subject={subject} current="Code" />}
      actions={
        <>
          {!hasPython && <ToLab function={name} />}
          {mayChange && published && <DeleteButton published={published} />}
        </>
      }
    >
      <RetryNotice problem={problem} />
      {published && (
        <>
          <div className={styles['code']}>
            <Region>
              {mayChange ? (
                <EditedCode name={name} />
              ) : (
                <CodeEditor
                  label={`Source of ${name}`}
                  source={published.source}
                  language={published.language}
                  problem={undefined}
                />
              )}
            </Region>
          </div>
          <FunctionUse name={name} />
        </>
      )}
    </Page>
  );
}
