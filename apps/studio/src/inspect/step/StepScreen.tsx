/**
 * The frame of Step, the screen that replays a run, with its loading and empty states.
 */
import { isScan, timelineOf } from '@stormglass/contract';
import { type ComponentType, memo, useMemo } from 'react';
import { Link, Redirect } from 'wouter';
import {
  dagLabAddress,
  listedRunAddress,
  runLabAddress,
  type Subject,
} from '../../base/address/addresses.ts';
import { withoutSpace } from '../../base/address/space-address.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { findLastRun } from '../../base/backend/last-run.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { hasPython } from '../../base/document/use-has-python.ts';
import { SubjectTabs, ToLab } from '../../base/page/SubjectTabs.tsx';
import { TopBar } from '../../base/page/TopBar.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { DrawnTextContext, useDrawnTextOf } from '../../base/blocks/drawn-names.ts';
import { useLedPosition } from './lead/use-led-position.ts';
import { headAt, rankedKeys } from './scene.ts';
import { Stepper } from './Stepper.tsx';
import { searchOf } from './use-position.ts';
import { useStable } from './use-stable.ts';
import { useSteppedRun } from './use-stepped-run.ts';
import messageStyles from '../../base/ui/Message.module.css';
import styles from './Step.module.css';

interface StepScreenProps {
  /** The name of the DAG or function in the address. */
  readonly name: string;
  readonly invocation: string | undefined;
  /** Tells the anomalies between a run and others, with parts of the Lab, which Step cannot import. */
  readonly Findings: ComponentType<{ readonly invocation: string; readonly isPlayable: boolean }>;
}

function StepScreenView({ name, invocation, Findings }: StepScreenProps) {
  const [position, setPosition] = useLedPosition(invocation);
  const loaded = useSteppedRun(invocation);
  const { run } = loaded;
  const drawn = useDrawnTextOf(run?.graph, run?.trace.events);
  const timeline = useMemo(() => run && timelineOf(run.trace), [run]);
  const keys = useMemo(() => (timeline === undefined ? [] : rankedKeys(timeline)), [timeline]);
  const head = timeline && headAt(timeline, position.t);
  const isNamed = head?.record.seq === position.t;
  const shown = { ...position, key: position.key ?? (isNamed ? head.key : undefined) ?? keys[0] };
  const title = run?.status?.dag ?? run?.status?.function ?? name;
  const link = useStable(() => `${location.origin}${location.pathname}${searchOf(shown)}`);
  const kind = withoutSpace(location.pathname).startsWith('/d/') ? 'dag' : 'function';
  const ofDag = kind === 'dag' ? dagLabAddress(name) : undefined;
  const isPlayable = !hasPython(run?.graph.functions ?? []);
  const ofRun = run && isPlayable ? runLabAddress(run.trace.invocation) : undefined;
  const labHref = run === undefined ? ofDag : ofRun;
  const mayRace =
    run?.trace.status === 'succeeded' &&
    run.trace.events.some((event) => event.kind === 'cache.read' || isScan(event));
  const findings = useMemo(
    () => mayRace && invocation !== undefined && <Findings {...{ invocation, isPlayable }} />,
    [mayRace, invocation, isPlayable, Findings],
  );
  usePageTitle(`${title}, Step`);
  return (
    <div
      className={styles['screen']}
      data-presenting={position.isPresenting && head !== undefined ? 'run' : undefined}
    >
      <StepBar
        kind={kind}
        name={title}
        invocation={invocation}
        isDeleted={run?.status?.deleted === true}
        isPlayable={isPlayable}
        link={link}
        other={shown.with}
        followed={shown.with && shown.key}
      />
      {run !== undefined && timeline !== undefined && head !== undefined ? (
        <DrawnTextContext value={drawn}>
          <Stepper
            run={run}
            timeline={timeline}
            head={head}
            keys={keys}
            position={shown}
            findings={findings}
            onChange={(change) => setPosition({ ...shown, ...change })}
          />
        </DrawnTextContext>
      ) : invocation === undefined ? (
        <NewestRun subject={{ kind, name }} labHref={labHref} />
      ) : (
        <Nothing labHref={labHref} words={reasonOf(loaded)} />
      )}
    </div>
  );
}

export const StepScreen = memo(StepScreenView);

interface StepBarProps extends Subject {
  readonly invocation: string | undefined;
  readonly isDeleted: boolean;
  readonly isPlayable: boolean;
  readonly link: () => string;
  /** The run beside the opened one, and the key of both. */
  readonly other: string | undefined;
  readonly followed: string | undefined;
}

const StepBar = memo(
  ({ kind, name, invocation, isDeleted, isPlayable, link, other, followed }: StepBarProps) => (
    <TopBar
      section={kind === 'dag' ? 'DAGs' : 'Functions'}
      title={name}
      tabs={
        <SubjectTabs
          subject={{ kind, name }}
          current="Runs"
          invocation={invocation}
          absence={isDeleted ? 'deleted' : undefined}
        />
      }
    >
      {invocation === undefined
        ? kind === 'dag' && <ToLab dag={name} />
        : isPlayable && <ToLab invocation={invocation} query={{ with: other, key: followed }} />}
      <CopyButton text={link} label="Copy link" isLabelShown />
    </TopBar>
  ),
);

/** An address without a run leads to the newest one. */
function NewestRun({ subject, labHref }: { subject: Subject; labHref: string | undefined }) {
  const backend = useBackend();
  const query = useAddressQuery();
  const filter = { [subject.kind]: subject.name };
  const { value, problem } = useRequest(['last run', filter], () => findLastRun(backend, filter));
  const newest = value?.invocations[0];
  if (newest !== undefined) return <Redirect replace to={listedRunAddress(newest, query)} />;
  const words: Words | undefined = problem
    ? ['The runs cannot be listed now', problem.detail]
    : value && ['Nothing to step through yet', 'Run it, or play it in the Lab.'];
  return <Nothing labHref={labHref} words={words} />;
}

type Words = readonly [title: string, text: string];

function reasonOf({ run, problem }: ReturnType<typeof useSteppedRun>): Words | undefined {
  if (problem !== undefined) {
    return [
      problem.status === 404
        ? 'The server does not have this run'
        : 'This run cannot be opened now',
      problem.detail,
    ];
  }
  if (run === undefined) return undefined;
  const { status, missing } = run.trace;
  return (status === 'running' || status === 'suspended') && missing === undefined
    ? ['Nothing to step through yet', 'The run has reported no events so far.']
    : ['The server has no events of this run', missing ?? 'It ran without a trace.'];
}

interface NothingProps {
  readonly words: Words | undefined;
  readonly labHref: string | undefined;
}

function Nothing({ words, labHref }: NothingProps) {
  if (words === undefined) return <main aria-busy aria-label="Opening the run" />;
  return (
    <main className={messageStyles['message']}>
      <h2 className={messageStyles['title']}>{words[0]}</h2>
      <p className={messageStyles['text']}>{words[1]}</p>
      <span className={messageStyles['actions']}>
        {labHref !== undefined && (
          <Link href={labHref} className={messageStyles['link'] ?? ''}>
            Play it in the Lab
          </Link>
        )}
        <Link href="/runs" className={messageStyles['link'] ?? ''}>
          All runs
        </Link>
      </span>
    </main>
  );
}
