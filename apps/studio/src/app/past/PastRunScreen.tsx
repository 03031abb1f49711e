/** A run on the graph and code that it ran. Nothing here changes the document that is being edited. */
import { SubjectTabs, ToLab } from '../../base/page/SubjectTabs.tsx';
import { TopBar } from '../../base/page/TopBar.tsx';
import { usePageTitle } from '../../base/ui/use-page-title.ts';
import { subjectOf } from '../../base/address/addresses.ts';
import { PastBand } from './PastBand.tsx';
import type { PastRun } from '../../base/backend/past-run.ts';
import { ReadOnlyWorkspace } from './ReadOnlyWorkspace.tsx';

export function PastRunScreen({ run }: { readonly run: PastRun }) {
  const { record, program } = run;
  const { dag, invocation } = record;
  const name = dag ?? `${record.function}()`;
  usePageTitle(name);
  return (
    <ReadOnlyWorkspace
      name={name}
      program={program}
      dag={dag}
      isDeleted={record.deleted}
      invocation={invocation}
    >
      <TopBar
        section={dag === undefined ? 'Functions' : 'DAGs'}
        title={name}
        tabs={
          <SubjectTabs
            subject={subjectOf(record)}
            current="Runs"
            invocation={invocation}
            absence={record.deleted === true ? 'deleted' : undefined}
          />
        }
      >
        {dag !== undefined && record.deleted !== true && <ToLab dag={dag} />}
      </TopBar>
      <PastBand run={run} />
    </ReadOnlyWorkspace>
  );
}
