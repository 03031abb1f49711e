/** The ways on from the headline: to the reason, to the run whose write was read, and to a repair. */
import { getDag } from '@stormglass/client';
import type { Moment, Timeline } from '@stormglass/contract';
import { topNodeOf } from '@stormglass/core';
import { useLocation } from 'wouter';
import { codeAddress, editAddress, liveAddress } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { Button } from '../../base/ui/Button.tsx';
import { gotText } from './code/deeds.ts';
import { shownValuesOf } from './panel/shown-values.ts';
import { isConflict } from './scene.ts';
import { lastOf, type Letter, type Stop } from './two-runs.ts';
import type { SteppedRun } from './use-stepped-run.ts';
import type { TwoRuns } from './use-two-runs.ts';

/** Between two runs, what a run writes follows from what it got. So that read is what needs a reason. */
export function explainedOf(head: Moment, past: readonly Stop[]): Moment {
  const side = past.at(-1)?.side;
  return (side && lastOf(past, side, 'cache.read', head.key)) ?? head;
}

interface HeadlineLinksProps {
  readonly timeline: Timeline;
  readonly explained: Moment;
  readonly letter: Letter | undefined;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  /** Absent while another run stands beside this one. */
  readonly onBeside: ((run: string) => void) | undefined;
}

export function HeadlineLinks(props: HeadlineLinksProps) {
  const { timeline, explained, letter, isOpen, onToggle, onBeside } = props;
  const { record } = explained;
  const isRead = record.kind === 'cache.read';
  const question = isRead
    ? `Why did ${letter ?? 'it'} get ${gotText(record)?.replace(/^an? /u, 'this ') ?? 'this'}?`
    : isConflict(timeline, explained)
      ? 'Why?'
      : 'Details';
  const [writer] = (isRead ? shownValuesOf(timeline, explained) : []).flatMap(({ write }) =>
    write?.isOwn === false && 'invocation' in write.record ? (write.record.invocation ?? []) : [],
  );
  return (
    <>
      <span>
        <Button
          variant="link"
          aria-expanded={isOpen}
          preventFocusOnPress
          onPress={onToggle}
          data-testid="step-why"
        >
          {question}
        </Button>
      </span>
      {writer !== undefined && onBeside !== undefined && (
        <span>
          <Button variant="link" onPress={() => onBeside(writer)}>
            Show its writer beside it
          </Button>
        </span>
      )}
    </>
  );
}

/** Live offers its repairs for the losses of this time. */
const LIVE_MS = 50_000;

/**
 * Leads to Live's repairs while they are offered, and otherwise to the code with an example of one. If one
 * node gets and another puts, no line of code can be mended, so the draft gets the level Serializable.
 */
export function RepairButton({ run, two }: { readonly run: SteppedRun; readonly two: TwoRuns }) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const { record } = lastOf(two.stops, two.sides[1], 'cache.write', undefined) ?? {};
  if (run.status === undefined || record?.kind !== 'cache.write') return null;
  const { dag, startedAt } = run.status;
  const node = topNodeOf(record.node ?? '');
  const code = run.graph.nodes.find(({ id }) => id === node)?.function;
  if (code === undefined) return null;
  const read = lastOf(two.stops, two.sides[1], 'cache.read', record.key)?.record;
  const isApart = read?.kind === 'cache.read' && read.node !== record.node;
  const repair = async () => {
    const place = { code, line: record.line, repair: 'update' };
    const isRecent = Number(nowOf(backend)) - Date.parse(startedAt) < LIVE_MS;
    if (dag === undefined) navigate(codeAddress({ dag: '', node: undefined }, place));
    // Live shows only what is published.
    else if (isRecent && (await getDag(backend, dag)).ok) navigate(liveAddress(dag));
    else if (isApart) navigate(editAddress(dag, undefined, { repair: 'level' }));
    else navigate(codeAddress({ dag, node }, place));
  };
  return (
    <Button variant="primary" size="large" onPress={() => void repair()}>
      Repair it
    </Button>
  );
}
