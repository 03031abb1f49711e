/**
 * The form for the next run: arguments, level, options and the Run button.
 */
import type { DagDetail, Problem } from '@stormglass/contract';
import type { ConsistencyLevel } from '@stormglass/core';
import { Play, X } from 'lucide-react';
import { lazy, type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { tinykeys } from 'tinykeys';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { useBackend } from '../../backend/backend.ts';
import { useOfferedCommands } from '../../ui/commands.ts';
import type { Callees } from '../../document/callees.ts';
import { levelOf } from '../../document/document.ts';
import { Button } from '../../ui/Button.tsx';
import { Shortcut } from '../../ui/Shortcut.tsx';
import { argumentFieldsOf, type FieldErrors } from './invocation-form.ts';
import { countText } from '../../text/format-amount.ts';
import { levelWords } from '../../text/levels.ts';
import { ProblemNote } from '../result/ProblemNote.tsx';
import { editAddress } from '../../address/addresses.ts';
import { useAddressQuery } from '../../address/use-address-query.ts';
import {
  changeForm,
  formOf,
  mockId,
  openForm,
  runFormStore,
} from '../../document/run-form-store.ts';
import { useRun } from '../../backend/run-store.ts';
import { useOfferedDraft } from './editor-draft.ts';
import { type RunRequest, startRun } from './start-run.ts';
import { textsOfRun } from './texts-of-run.ts';
import { Suspense } from '../../ui/Suspense.tsx';
import styles from './RunBar.module.css';

interface RunBarProps {
  readonly dag: DagDetail;
  readonly functions: Callees;
  readonly isDraft: boolean;
  readonly prepare: RunRequest['prepare'];
  /** Stands after the fields, if there are any. */
  readonly children: ReactNode;
}

const DagLevel = lazy(async () => {
  const { DagLevel: component } = await import('./DagLevel.tsx');
  return { default: component };
});

const ArgumentFields = lazy(async () => {
  const { ArgumentFields: component } = await import('./ArgumentFields.tsx');
  return { default: component };
});

const RunOptions = lazy(async () => {
  const { RunOptions: component } = await import('./RunOptions.tsx');
  return { default: component };
});

const NO_ERRORS: FieldErrors = new Map();

export function RunBar(props: RunBarProps) {
  // The key resets the form's state when the DAG changes.
  return <RunForm key={props.dag.name} {...props} />;
}

function RunForm({ dag, functions, isDraft, prepare, children }: RunBarProps) {
  const backend = useBackend();
  const { name } = dag;
  const [, navigate] = useLocation();
  const { from } = useAddressQuery();
  const form = useStore(runFormStore, (forms) => forms.get(name)) ?? formOf(name);
  const fields = useMemo(() => argumentFieldsOf(dag, functions), [dag, functions]);
  const [errors, setErrors] = useState<FieldErrors>(NO_ERRORS);
  const [problem, setProblem] = useRefusal();
  const [isStarting, setIsStarting] = useState(false);
  const session = useRun((run) => (run.dag === name ? run.outcome?.session : undefined));
  const level = levelOf(dag);
  const isEmpty = dag.nodes.length === 0;
  const mocked = dag.nodes.map(({ id }) => id).filter((id) => form.mocks.has(mockId(id)));
  useOfferedDraft(name, prepare);

  useEffect(() => {
    openForm(name);
  }, [name]);

  // Fill an empty form with the arguments of the shown run.
  const nodes = useRun((shown) => (shown.dag === name ? shown.nodes : undefined));
  useEffect(() => {
    if (formOf(name).texts.size > 0 || nodes === undefined) return;
    const texts = textsOfRun(fields, nodes);
    if (texts.size > 0) changeForm(name, { texts });
  }, [name, fields, nodes]);

  const run = async () => {
    if (isStarting || isEmpty) return;
    setIsStarting(true);
    setProblem(undefined);
    setErrors(NO_ERRORS);
    const start = await startRun(backend, {
      session: form.continuesSession ? session : undefined,
      mocked,
      prepare,
    });
    setIsStarting(false);
    if (start.status === 'started') navigate(editAddress(start.dag, start.invocation, { from }));
    else if (start.status === 'refused') setProblem(start.problem);
    else if (start.status === 'incomplete') {
      setErrors(start.errors);
      focusFirst(start.errors);
    }
  };

  const onShortcut = useEffectEvent((event: KeyboardEvent) => {
    event.preventDefault();
    event.stopPropagation();
    void run();
  });
  useOfferedCommands({ run: () => void run() });
  // In the capture phase: the code editor has a meaning of its own for this key.
  useEffect(
    () =>
      tinykeys(
        window,
        {
          '$mod+Enter': (event) => {
            onShortcut(event);
          },
        },
        { capture: true, ignore: () => false },
      ),
    [],
  );

  return (
    <section aria-label="Run" className={styles['bar']}>
      <form
        className={styles['row']}
        onSubmit={(event) => {
          event.preventDefault();
          void run();
        }}
      >
        <Suspense fallback={<span className={styles['argumentBox']} />}>
          <ArgumentFields
            fields={fields}
            texts={form.texts}
            errors={errors}
            isEmpty={isEmpty}
            onChange={(field, text) => {
              changeForm(name, { texts: new Map(form.texts).set(field.id, text) });
              if (errors.has(field.id)) {
                setErrors(new Map([...errors].filter(([id]) => id !== field.id)));
              }
            }}
          />
        </Suspense>
        <div className={styles['controls']}>
          {fields.length > 0 && children}
          {mocked.length > 0 && (
            <Button
              size="small"
              data-mocks
              aria-label={`Remove the mocks of ${mocked.join(', ')}`}
              onPress={() => changeForm(name, { mocks: new Map() })}
            >
              {countText(mocked.length, 'mock')}
              <X size={14} aria-hidden />
            </Button>
          )}
          <Suspense fallback={<ControlsPlaceholder level={level} />}>
            <DagLevel dag={name} level={level} />
            <RunOptions
              dag={name}
              form={form}
              hasSession={session !== undefined}
              onChange={(change) => {
                changeForm(name, change);
              }}
            />
          </Suspense>
          <Button
            variant="primary"
            type="submit"
            data-testid="run"
            isDisabled={isEmpty}
            isPending={isStarting}
          >
            <Play size={14} aria-hidden />
            {isDraft ? (
              <span className={styles['ofDraft']}>
                {isStarting ? 'Starting' : 'Run the draft'} <small>writes real keys</small>
              </span>
            ) : isStarting ? (
              'Starting'
            ) : (
              'Run'
            )}
            <Shortcut keys="$mod+Enter" />
          </Button>
        </div>
      </form>
      {problem !== undefined && (
        <div className={styles['problem']}>
          <ProblemNote
            problem={problem}
            onDismiss={() => {
              setProblem(undefined);
            }}
          />
        </div>
      )}
    </section>
  );
}

/** Why the last run did not start. An `unreachable` problem is cleared on reconnection. */
function useRefusal() {
  const backend = useBackend();
  const [problem, setProblem] = useState<Problem | undefined>();
  const isLive = useStore(backend.connection, ({ status }) => status === 'live');
  const [wasLive, setWasLive] = useState(isLive);
  if (isLive !== wasLive) {
    setWasLive(isLive);
    if (isLive && problem?.type === 'unreachable') setProblem(undefined);
  }
  return [problem, setProblem] as const;
}

/** A placeholder of the same size as the lazily loaded controls. */
function ControlsPlaceholder({ level }: { readonly level: ConsistencyLevel }) {
  return (
    <>
      <span className={styles['levelComing']}>{levelWords(level)}</span>
      <span className={styles['optionsComing']} />
    </>
  );
}

function focusFirst(errors: FieldErrors) {
  const [field] = errors.keys();
  const id = `argument-${field}`;
  const input = document.querySelector(`[data-testid="${CSS.escape(id)}"]`);
  if (input instanceof HTMLElement) input.focus();
}
