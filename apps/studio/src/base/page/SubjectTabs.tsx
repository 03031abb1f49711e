/** The second level of the top bar for a DAG or a function: its tabs, and the way to the Lab. */
import { FlaskConical, Split } from 'lucide-react';
import { Link } from 'wouter';
import {
  dagAddress,
  dagLabAddress,
  functionAddress,
  listedRunAddress,
  liveAddress,
  newestStepAddress,
  racesAddress,
  runLabAddress,
  type Subject,
  triggersAddress,
  versionsAddress,
} from '../address/addresses.ts';
import { useMayChange } from '../backend/use-rights.ts';
import { barTabs } from '../bar/Bar.tsx';
import { BarLink, LongLabel } from './TopBar.tsx';

interface SubjectTabsProps {
  readonly subject: Subject;
  readonly current: 'Code' | 'Edit' | 'Live' | 'Step' | 'Triggers' | 'Versions';
  /** The run that is shown. Without one, Step takes the newest. */
  readonly invocation?: string | undefined;
  /** The DAG from whose editor a function's page was opened. */
  readonly editedIn?: string | undefined;
  /** Why the server does not have the subject. */
  readonly absence?: 'unsaved' | 'deleted' | undefined;
}

function tabsOf(props: SubjectTabsProps, mayChange: boolean) {
  const { subject, current, invocation, editedIn, absence } = props;
  const { kind, name } = subject;
  const run = invocation === undefined ? undefined : { [kind]: name, invocation };
  const dag = kind === 'dag' ? name : editedIn;
  const step = run ? listedRunAddress(run, { t: 'live' }) : newestStepAddress(subject);
  const edit = run ? listedRunAddress(run) : dag && dagAddress(dag);
  const editTitle = dag === undefined ? 'Run' : mayChange ? 'Edit' : 'View';
  return [
    ...(kind === 'function'
      ? [{ id: 'Code', title: 'Code', href: absence ? undefined : functionAddress(name) }]
      : []),
    ...(edit === undefined
      ? []
      : [{ id: 'Edit', title: editTitle, href: run || absence !== 'deleted' ? edit : undefined }]),
    ...(kind === 'dag'
      ? [{ id: 'Live', title: 'Live', href: absence ? undefined : liveAddress(name) }]
      : []),
    { id: 'Step', title: 'Step', href: run || absence === undefined ? step : undefined },
    {
      id: 'Triggers',
      title: 'Triggers',
      href: absence ? undefined : triggersAddress(subject, { dag: editedIn }),
    },
    {
      id: 'Versions',
      title: 'Versions',
      href: absence && current !== 'Versions' ? undefined : versionsAddress(kind, name),
    },
  ];
}

export function SubjectTabs(props: SubjectTabsProps) {
  const { subject, current, absence } = props;
  const hint =
    absence === 'deleted'
      ? `${subject.name} has been deleted. It can be restored from the start page`
      : 'Publish the DAG first';
  return (
    <nav aria-label="Places" className={barTabs}>
      {tabsOf(props, useMayChange()).map(({ id, title, href }) =>
        href === undefined ? (
          <span key={id} role="link" aria-disabled title={hint} data-tab={id}>
            {title}
          </span>
        ) : (
          <Link
            key={id}
            href={href}
            data-tab={id}
            aria-current={id === current ? 'page' : undefined}
            // The current tab must not forget the position in its screen.
            onClick={(event) => id === current && event.preventDefault()}
          >
            {title}
          </Link>
        ),
      )}
    </nav>
  );
}

/** Takes a recorded run to the Lab, or else the DAG as this browser has it. */
export function ToLab(props: { readonly dag: string } | { readonly invocation: string }) {
  const isDag = 'dag' in props;
  return (
    <BarLink href={isDag ? dagLabAddress(props.dag) : runLabAddress(props.invocation)}>
      <FlaskConical size={16} aria-hidden />
      <LongLabel>{isDag ? 'Open in the Lab' : 'Replay in the Lab'}</LongLabel>
    </BarLink>
  );
}

export function FindRaces({ subject }: { readonly subject: Subject }) {
  return (
    <BarLink href={racesAddress(subject)}>
      <Split size={16} aria-hidden />
      <LongLabel>Find races</LongLabel>
    </BarLink>
  );
}
