/**
 * The workbench of one function, inside a DAG or outside: inputs, code and result side by side. It fills
 * its parent.
 */
import { listDags } from '@stormglass/client';
import type { FunctionDetail, HoldOptions } from '@stormglass/contract';
import type { FunctionName, InvocationId } from '@stormglass/core';
import { X } from 'lucide-react';
import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { noteAttempts, type Texts } from '../../base/document/run-form-store.ts';
import { onRequest } from '../../base/document/workbench-store.ts';
import { Rerun } from '../../base/run/again/Rerun.tsx';
import { HeldRequests } from '../../base/run/held/HeldRequests.tsx';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { commands, useCommandKeys } from '../../base/ui/commands.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { RunIcon } from '../../base/ui/RunIcon.tsx';
import { Shortcut } from '../../base/ui/Shortcut.tsx';
import { FunctionEditor } from '../editor/FunctionEditor.tsx';
import { sourceProblemOf } from '../editor/source-problem.ts';
import { useSource } from '../editor/use-source.ts';
import { noteTriedResult } from '../fields/tried-store.ts';
import { checkTyped, draftOf } from '../saving/function-drafts.ts';
import { Changes, lineChangesOf } from './Changes.tsx';
import { InputsPane } from './InputsPane.tsx';
import { readInputs, type RunInputs } from './node-inputs.ts';
import { outcomeOf } from './node-outcome.ts';
import type { Place } from './place.ts';
import { ResultPane, type Trial } from './ResultPane.tsx';
import { runAlone } from './run-alone.ts';
import { useInputs } from './use-inputs.ts';
import styles from './Workbench.module.css';

interface WorkbenchProps {
  readonly name: FunctionName;
  /** Absent for a function outside any DAG. */
  readonly place?: Place | undefined;
  /** The run whose inputs it takes, unless the address names one in `inputs`. By default the newest. */
  readonly invocation?: InvocationId | undefined;
  /** For a page that names the function and its users itself. */
  readonly isTitleHidden?: boolean | undefined;
  readonly onClose?: (() => void) | undefined;
}

export function Workbench(props: WorkbenchProps) {
  const { saved, problem } = useSource(props.name);
  if (saved !== undefined) return <Loaded key={props.name} {...props} saved={saved} />;
  return (
    <div className={styles['loading']}>
      {problem === undefined ? 'Loading…' : <Notice tone="danger">{problem.detail}</Notice>}
    </div>
  );
}

const USERS_NAMED_MAX = 3;
const listFormat = new Intl.ListFormat('en-GB');

function usersText(users: readonly string[]): string {
  const others = users.length - USERS_NAMED_MAX;
  const named = others > 1 ? [...users.slice(0, USERS_NAMED_MAX), `${others} other DAGs`] : users;
  return users.length === 0 ? '' : `used by ${listFormat.format(named)}`;
}

/** A run of the node alone, with the code and the inputs that it had. */
interface Tried {
  readonly trial: Trial;
  readonly source: string;
  readonly inputs: RunInputs;
  /** The run whose keys and recorded responses it had. */
  readonly like: Pick<HoldOptions, 'invocation' | 'node'>;
}

const portsOf = ({ parameters, optional }: Pick<FunctionDetail, 'parameters' | 'optional'>) =>
  parameters.map((name) => ({ name, required: !optional.includes(name) }));

const NO_TEXTS: Texts = new Map();
const onCodeWanted = (focus: () => void) => onRequest('focus', focus);

function Loaded(props: WorkbenchProps & { readonly saved: FunctionDetail }) {
  const { name, place, saved, isTitleHidden = false, onClose } = props;
  const backend = useBackend();
  const draft = useFunctions((state) => state.drafts.get(name));
  const { source } = draft ?? saved;
  const dags = useRequest(['workbench dags'], () => listDags(backend));
  const users = (dags.problem === undefined ? dags.value : [])
    ?.filter(({ nodes }) => nodes.some((node) => node.function === name))
    .map((dag) => dag.name);
  const state = useInputs(name, place, useAddressQuery()['inputs'] ?? props.invocation, users);
  const { inputs, run: origin } = state;
  const signature = draft?.signature ?? saved;
  const ports = useMemo(() => portsOf(signature), [signature]);
  const defaults = useMemo(
    () => new Map(Object.entries(place?.node.arguments ?? {})),
    [place?.node.arguments],
  );
  const { values, errors } = useMemo(
    () => readInputs(ports, inputs, defaults),
    [ports, inputs, defaults],
  );
  const published = saved.version === 0 ? source : saved.source;
  const changes = useMemo(() => lineChangesOf(published, source), [published, source]);

  const panes = useRef<HTMLDivElement>(null);
  const resultPane = useRef<HTMLElement>(null);
  const [tried, setTried] = useState<Tried>();
  const [isRunning, setRunning] = useState(false);
  const [isChecked, setChecked] = useState(false);
  const [triedFrom, setTriedFrom] = useState(state.from);
  // A run that is chosen shows its own result.
  if (triedFrom !== state.from) {
    setTriedFrom(state.from);
    setTried(undefined);
    setChecked(false);
  }

  /** Typed inputs have no run. Their first try lends its keys to later ones, so a service acts once. */
  function likeOfNext(): Tried['like'] {
    if (origin !== undefined) return { invocation: origin.record.invocation, node: origin.node };
    if (tried?.inputs !== inputs || !('run' in tried.trial)) return {};
    const { record, node } = tried.trial.run;
    return tried.like.invocation === undefined
      ? { invocation: record.invocation, node }
      : tried.like;
  }

  async function perform(send?: string) {
    // The ports follow the code only when it loses the focus, which a shortcut leaves there.
    await checkTyped(backend, name);
    const current = portsOf(draftOf(backend, name)?.signature ?? saved);
    const read = readInputs(current, inputs, defaults);
    const [invalid] = read.errors.keys();
    setChecked(invalid !== undefined);
    if (invalid === undefined) {
      const like = likeOfNext();
      if (place && send !== undefined) noteAttempts(place.dag, [place.node.id]);
      const trial = await runAlone(backend, saved, draft, place, read.values, { ...like, send });
      setTried({ trial, source, inputs, like });
      const result = 'run' in trial ? trial.run.ran?.result : undefined;
      if (place && result !== undefined) noteTriedResult(backend, place.dag, place.node.id, result);
      resultPane.current?.scrollIntoView({ block: 'nearest' });
    } else {
      const field = `[data-testid="input-${CSS.escape(invalid)}"] .cm-content`;
      panes.current?.querySelector<HTMLElement>(field)?.focus();
    }
    setRunning(false);
  }

  // A run that is asked for while its inputs load starts once they are there.
  const awaitsInputs = useRef(false);
  function run(send?: string) {
    if (isRunning) return;
    setRunning(true);
    if (state.isLoading) awaitsInputs.current = true;
    else void perform(send);
  }
  const onInputs = useEffectEvent(() => {
    if (awaitsInputs.current) void perform();
    awaitsInputs.current = false;
  });
  useEffect(() => {
    if (!state.isLoading) onInputs();
  }, [state.isLoading]);
  useCommandKeys({ 'run-alone': () => run() });
  const runAsAsked = useEffectEvent(() => run());
  useEffect(() => onRequest('run', runAsAsked), []);

  // A position refers to the code that ran, so it is marked only while that code is on the screen.
  const trial = tried?.source === source ? tried.trial : undefined;
  const ranAsShown = tried === undefined && origin?.source === source ? origin : undefined;
  const thrown = useMemo(() => {
    if (trial !== undefined && 'problem' in trial) return sourceProblemOf(trial.problem);
    const ran = trial?.run ?? ranAsShown;
    return ran && outcomeOf(ran).thrown;
  }, [trial, ranAsShown]);

  const isOutdated = tried !== undefined && (tried.source !== source || tried.inputs !== inputs);
  const title = place?.node.id ?? name;
  return (
    <section
      className={styles['workbench']}
      aria-label={`Workbench of ${title}`}
      data-testid="workbench"
    >
      <div className={styles['head']}>
        <div className={styles['about']}>
          <h2 className={isTitleHidden ? 'visually-hidden' : undefined}>{title}</h2>
          {title !== name && <code>{name}</code>}
          <span className={styles['quiet']}>
            {isTitleHidden ? 'Try the code before you publish it.' : usersText(users ?? [])}
          </span>
          {draft !== undefined && <Changes saved={saved} source={source} count={changes.count} />}
        </div>
        <div className={styles['actions']}>
          <span className={styles['quiet']}>writes and sends nothing</span>
          {place !== undefined && origin?.record.dag === place.dag && (
            <Rerun run={origin.record} from={place.node.id} />
          )}
          <Button
            variant="primary"
            data-testid="run-alone"
            isPending={isRunning}
            onPress={() => run()}
          >
            <RunIcon isPending={isRunning} />
            Run one node
            <Shortcut keys={commands['run-alone'].keys[0]} />
          </Button>
        </div>
        {onClose !== undefined && (
          <IconButton label="Close the workbench" shortcut="Escape" onPress={onClose}>
            <X size={16} aria-hidden />
          </IconButton>
        )}
      </div>
      <div ref={panes} className={styles['panes']}>
        <InputsPane
          name={name}
          place={place}
          ports={ports}
          state={state}
          errors={isChecked ? errors : NO_TEXTS}
        />
        <div className={styles['code']}>
          <FunctionEditor
            saved={saved}
            thrown={thrown}
            values={values}
            changed={changes.lines}
            onMount={onCodeWanted}
          />
        </div>
        <ResultPane
          ref={resultPane}
          trial={tried?.trial}
          isOutdated={isOutdated}
          hasOtherCode={(tried?.source ?? origin?.source ?? source) !== source}
          origin={origin}
        >
          {tried !== undefined && 'run' in tried.trial && (
            <HeldRequests
              invocation={tried.trial.run.record.invocation}
              requests={tried.trial.run.requests}
              isOfRun={origin !== undefined}
              isDisabled={isOutdated || isRunning}
              onAgain={run}
            />
          )}
        </ResultPane>
      </div>
    </section>
  );
}
