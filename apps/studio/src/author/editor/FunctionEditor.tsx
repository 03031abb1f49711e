/**
 * The code panel of a function: editor, language, save state and errors.
 */
import type { FunctionDetail } from '@stormglass/contract';
import { type FunctionName, MAIN_SPACE } from '@stormglass/core';
import { Check } from 'lucide-react';
import { lazy, memo, useEffect, useMemo, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useAuth } from '../../base/backend/use-rights.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { Select } from '../../base/ui/Select.tsx';
import {
  editFunction,
  type Language,
  loadSource,
  sameCode,
  useFunctions,
} from '../../base/document/function-store.ts';
import type { CodeEditorProps } from './CodeEditor.tsx';
import { FunctionChips } from './FunctionChips.tsx';
import { RepairExample } from './RepairExample.tsx';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { loadCodeEditor } from './load-code-editor.ts';
import { detailWithFile, type SourceProblem, sourceProblemOf } from './source-problem.ts';
import { useTypedPorts } from './use-python.ts';
import { switchLanguage } from '../library/create-function.ts';
import { FunctionMenu } from '../library/FunctionMenu.tsx';
import { discard } from '../saving/editor-draft.ts';
import { checkTyped } from '../saving/function-drafts.ts';
import { compareFunction, publishFunction } from '../saving/publish.ts';
import { WarningList } from '../../base/ui/WarningList.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import styles from './FunctionEditor.module.css';

const CodeEditor = lazy(loadCodeEditor);

const languages: readonly { readonly id: Language; readonly label: string }[] = [
  { id: 'javascript', label: 'JavaScript' },
  { id: 'typescript', label: 'TypeScript' },
  { id: 'python', label: 'Python' },
];

interface FunctionEditorProps extends Pick<CodeEditorProps, 'values' | 'changed' | 'onMount'> {
  readonly saved: FunctionDetail;
  /** Where the code on the screen has thrown. */
  readonly thrown: SourceProblem | undefined;
}

/** Offers a newer version from the server, rather than replacing code that is on the screen. */
function NewerCode({ name }: { readonly name: FunctionName }) {
  const backend = useBackend();
  const summary = useFunctions((state) => state.functions?.get(name));
  const detail = useFunctions((state) => state.details.get(name));
  const draft = useFunctions((state) => state.drafts.get(name));
  const isStale = summary?.etag !== detail?.etag;
  const isDirty = draft !== undefined;
  useEffect(() => {
    if (isStale && isDirty) void loadSource(backend, name);
  }, [backend, name, isStale, isDirty]);
  if (summary === undefined || detail === undefined) return null;
  if (isDirty ? sameCode(draft.base, detail) : !isStale) return null;
  return (
    <div className={styles['notice']}>
      <Notice
        tone="warning"
        data-testid="newer-code"
        actions={
          <Button
            size="small"
            onPress={() =>
              void (isDirty ? compareFunction(backend, name) : loadSource(backend, name))
            }
          >
            {isDirty ? 'Compare' : 'Show it'}
          </Button>
        }
      >
        <strong>Changed elsewhere.</strong> The server has version {summary.version}.
      </Notice>
    </div>
  );
}

/** The warnings about the published version. Their lines are not those of a draft. */
function PublishedWarnings({ saved }: Pick<FunctionEditorProps, 'saved'>) {
  const isDirty = useFunctions((state) => state.drafts.has(saved.name));
  if (saved.warnings === undefined) return null;
  return (
    <div className={styles['notice']}>
      <WarningList
        title={
          isDirty
            ? 'The published version uses APIs that do not exist here'
            : 'Uses APIs that do not exist here'
        }
        warnings={saved.warnings}
      />
    </div>
  );
}

const SaveState = memo(function SaveState({ name }: { readonly name: FunctionName }) {
  const backend = useBackend();
  const isDirty = useFunctions((state) => state.drafts.has(name));
  const version = useFunctions((state) => state.details.get(name)?.version);
  const [isPublishing, setPublishing] = useState(false);
  // Closing the editor with a key takes the focus away without an event.
  useEffect(() => () => void checkTyped(backend, name), [backend, name]);
  async function publish() {
    setPublishing(true);
    await publishFunction(backend, name);
    setPublishing(false);
  }
  const published = version === undefined ? 'Published' : `Published, v${version}`;
  return (
    <>
      {isDirty && (
        <Button
          size="small"
          variant="plain"
          data-testid="discard-function"
          onPress={() => void discard(backend, name)}
        >
          Discard
        </Button>
      )}
      <Button
        size="small"
        variant={isDirty ? 'outline' : 'plain'}
        isDisabled={!isDirty}
        isPending={isPublishing}
        {...(isDirty && { 'aria-label': `Publish ${name}…` })}
        data-testid="save-function"
        onPress={() => void publish()}
      >
        {isDirty ? null : <Check size={14} aria-hidden />}
        {isDirty ? 'Publish…' : published}
      </Button>
      <FunctionMenu name={name} />
    </>
  );
});

export function FunctionEditor({ saved, thrown, ...context }: FunctionEditorProps) {
  const backend = useBackend();
  const { name } = saved;
  const draft = useFunctions((state) => state.drafts.get(name));
  const source = draft ?? saved;
  const space = useAuth(({ person }) => backend.space ?? person?.space ?? MAIN_SPACE);
  const mayBePython = space === MAIN_SPACE || source.language === 'python';
  useTypedPorts(saved);
  const refused = useFunctions((state) => state.problems.get(name));
  const inSource = useMemo(() => sourceProblemOf(refused) ?? thrown, [refused, thrown]);
  const query = useAddressQuery();
  const { line, repair } = query['code'] === name ? query : {};
  return (
    <section className={styles['editor']} aria-label={`Code of ${name}`} data-testid="code-editor">
      <div className={styles['bar']}>
        <h3>Code</h3>
        <Select
          label="Language"
          isLabelHidden
          size="small"
          choices={languages.filter(({ id }) => id !== 'python' || mayBePython)}
          value={source.language}
          onChange={(language) => void switchLanguage(backend, name, source, language)}
        />
        <FunctionChips saved={saved} code={source} />
        <SaveState name={name} />
      </div>
      <NewerCode name={name} />
      <RepairExample repair={repair} isPython={source.language === 'python'} />
      <PublishedWarnings saved={saved} />
      {inSource === undefined && refused === undefined ? null : (
        <div className={styles['notice']} data-testid="code-problem">
          <Notice tone="danger">
            {inSource === undefined
              ? refused && detailWithFile(refused)
              : `Line ${inSource.line}, column ${inSource.column}: ${inSource.message}`}
          </Notice>
        </div>
      )}
      <div
        className={styles['code']}
        onBlur={() => {
          // Somebody who only switches the window may be in the middle of a line.
          if (document.hasFocus()) void checkTyped(backend, name);
        }}
      >
        <Suspense fallback={<pre className={styles['plain']}>{source.source}</pre>}>
          <CodeEditor
            key={name}
            label={`Source of ${name}`}
            source={source.source}
            language={source.language}
            isAccepted={draft === undefined || draft.isChecked === true}
            problem={inSource}
            line={Number(line) || undefined}
            isFunction
            {...context}
            beside={saved}
            onChange={(text) =>
              editFunction(backend, name, { source: text, language: source.language })
            }
          />
        </Suspense>
      </div>
    </section>
  );
}
