/** The tabs of a DAG or a function in the top bar, and the way to the Lab. */
import { listDags } from '@stormglass/client';
import { FlaskConical } from 'lucide-react';
import { Link } from 'wouter';
import {
  editAddress,
  functionAddress,
  racesAddress,
  runLabAddress,
  type Subject,
  subjectAddress,
  subjectRunsAddress,
  triggersAddress,
  versionsAddress,
} from '../address/addresses.ts';
import { useBackend } from '../backend/backend.ts';
import { useRequest } from '../backend/queries.ts';
import { useMayChange } from '../backend/use-rights.ts';
import { barTabs } from '../bar/Bar.tsx';
import { BarLink, LongLabel } from './TopBar.tsx';

export interface SubjectTabsProps {
  readonly subject: Subject;
  /** A run's page and Step belong to `Runs`. */
  readonly current: 'Code' | 'Edit' | 'Live' | 'Runs' | 'Triggers' | 'Changes';
  /** The run that is shown. Edit opens with it. */
  readonly invocation?: string | undefined;
  /** The DAG from whose editor a function's page was opened. */
  readonly editedIn?: string | undefined;
  /** Why the server does not have the subject. */
  readonly absence?: 'unsaved' | 'deleted' | undefined;
}

function tabsOf(props: SubjectTabsProps, mayChange: boolean) {
  const { subject, current, invocation, editedIn, absence } = props;
  const { kind, name } = subject;
  const dag = kind === 'dag' ? name : editedIn;
  const tabs = {
    ...(kind === 'function' && { Code: !absence && functionAddress(name) }),
    ...(dag !== undefined && {
      Edit: (absence !== 'deleted' || kind !== 'dag') && editAddress(dag, invocation),
    }),
    Live: !absence && `${subjectAddress(subject)}/live`,
    Runs: subjectRunsAddress(subject),
    Triggers: !absence && triggersAddress(subject, { dag: editedIn }),
    Changes: (!absence || current === 'Changes') && versionsAddress(kind, name),
  };
  return Object.entries(tabs).map(([id, href]) => ({
    id,
    title: id === 'Edit' && !mayChange ? 'View' : id,
    href: href || undefined,
  }));
}

export function SubjectTabs(props: SubjectTabsProps) {
  const isOfRuns = props.current === 'Runs' && props.subject.kind === 'dag';
  return isOfRuns && props.absence === undefined ? <TabsOfRuns {...props} /> : <Tabs {...props} />;
}

/** The tabs beside a DAG's runs. A draft has runs too, so these do not tell that the DAG is published. */
function TabsOfRuns(props: SubjectTabsProps) {
  const backend = useBackend();
  const { name } = props.subject;
  // The list tells without a 404, which the browser would log as an error.
  const { value: dags } = useRequest(['dags'], () => listDags(backend));
  const isAbsent = dags?.every((dag) => dag.name !== name) === true;
  return <Tabs {...props} absence={isAbsent ? 'unsaved' : undefined} />;
}

function Tabs(props: SubjectTabsProps) {
  const { subject, current, invocation, absence } = props;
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
            // The current tab must not forget the position in its screen. From a run it leads to the list.
            onClick={(event) =>
              id === current && !(id === 'Runs' && invocation) && event.preventDefault()
            }
          >
            {title}
          </Link>
        ),
      )}
    </nav>
  );
}

/** A recorded run opens at its replay. A DAG, as this browser has it, or a function opens at Find races. */
export function ToLab(
  props:
    | { readonly dag: string }
    | { readonly function: string }
    | { readonly invocation: string; readonly query?: Parameters<typeof runLabAddress>[1] },
) {
  const href =
    'invocation' in props
      ? runLabAddress(props.invocation, props.query)
      : racesAddress(
          'dag' in props
            ? { kind: 'dag', name: props.dag }
            : { kind: 'function', name: props.function },
        );
  return (
    <BarLink href={href}>
      <FlaskConical size={16} aria-hidden />
      <LongLabel>Open in the Lab</LongLabel>
    </BarLink>
  );
}
