/** A run on the graph and code that it ran. Nothing here changes the document that is being edited. */
import { versionsPlace } from '../page/Places.tsx';
import { TopBar } from '../page/TopBar.tsx';
import { usePageTitle } from '../ui/use-page-title.ts';
import { listedRunAddress, runLabAddress } from '../address/addresses.ts';
import { PastBand } from './PastBand.tsx';
import type { PastRun } from './past-run.ts';
import { ReadOnlyWorkspace } from './ReadOnlyWorkspace.tsx';

export function PastRunScreen({ run }: { readonly run: PastRun }) {
  const { record, program } = run;
  const { dag, invocation } = record;
  const name = dag ?? `${record.function}()`;
  usePageTitle(name);
  const places = [
    { title: dag === undefined ? 'Run' : 'Edit', href: listedRunAddress(record), isCurrent: true },
    { title: 'Step', href: listedRunAddress(record, { t: 'live' }) },
    { title: 'Lab', href: runLabAddress(invocation) },
    versionsPlace(record),
  ];
  return (
    <ReadOnlyWorkspace
      name={name}
      program={program}
      dag={dag}
      isDeleted={record.deleted}
      invocation={invocation}
    >
      <TopBar title={name} places={places} />
      <PastBand run={run} />
    </ReadOnlyWorkspace>
  );
}
