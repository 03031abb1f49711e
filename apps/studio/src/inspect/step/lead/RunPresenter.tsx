/** Leads the class through the run that Step presents. */
import type { LeadPlace } from '@stormglass/contract';
import { useBackend } from '../../../base/backend/backend.ts';
import { useClass } from '../../../base/class/class-store.ts';
import { Blank } from '../../../base/class/lead/Blank.tsx';
import { LeadDock } from '../../../base/class/lead/LeadDock.tsx';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import type { SteppedRun } from '../use-stepped-run.ts';
import { UnreadableRun } from './UnreadableRun.tsx';

interface RunPresenterProps {
  readonly run: SteppedRun;
  /** `selected` is the node whose code is shown. */
  readonly position: Pick<LeadPlace, 't' | 'key' | 'a' | 'b' | 'selected' | 'with' | 'why'>;
  readonly onToggleCode: () => void;
}

export function RunPresenter({ run, position, onToggleCode }: RunPresenterProps) {
  const ownSpace = useClass(({ me }) => me?.space ?? 'main');
  const space = useBackend().space ?? ownSpace;
  return (
    <>
      {space === 'class' ? (
        <LeadDock place={{ space, ...subjectOf(run), run: run.trace.invocation, ...position }}>
          <TouchButton variant="plain" onClick={onToggleCode}>
            {position.selected === undefined ? 'Show' : 'Hide'} the code <kbd>S</kbd>
          </TouchButton>
        </LeadDock>
      ) : (
        <UnreadableRun space={space} record={run.status} />
      )}
      <Blank />
    </>
  );
}

/** A draft has no version that followers could open. */
const ifPublished = (version: number | undefined) => (version === 0 ? undefined : version);

function subjectOf({ status }: SteppedRun): LeadPlace {
  if (status?.dag !== undefined)
    return { dag: { name: status.dag, version: ifPublished(status.dagVersion) } };
  if (status?.function === undefined) return {};
  const version = ifPublished(status.functionVersions?.[status.ranAs ?? status.function]);
  return { function: { name: status.function, version } };
}
