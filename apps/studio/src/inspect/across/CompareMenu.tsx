/** Offers a run's neighbours to compare it with, and its replay with the published code. */
import { listInvocations } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { ChevronDown } from 'lucide-react';
import { useLocation } from 'wouter';
import { compareAddress, subjectOf } from '../../base/address/addresses.ts';
import { type Backend, nowOf, useBackend } from '../../base/backend/backend.ts';
import { useSnapshot } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { runTitleOf } from '../../base/text/run-label.ts';
import { timeText } from '../../base/text/time-text.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Menu } from '../../base/ui/Menu.tsx';
import { type ListRuns, nextRun } from '../step/neighbour-runs.ts';

const EARLIER_MAX = 4;

/** The next run, and those just before it, newest first. */
async function loadNeighbours(backend: Backend, run: InvocationStatus) {
  const { kind, name } = subjectOf(run);
  const list: ListRuns<InvocationStatus> = async (query) => {
    const page = await listInvocations(backend, { [kind]: name, limit: 20, ...query });
    return page.ok ? page.value : { invocations: [] };
  };
  const [next, { invocations }] = await Promise.all([
    nextRun(list, run),
    list({ to: run.startedAt }),
  ]);
  const earlier = invocations.filter(
    ({ invocation }) => invocation !== run.invocation && invocation !== next?.invocation,
  );
  return { ok: true, value: { next, earlier: earlier.slice(0, EARLIER_MAX) } } as const;
}

interface CompareMenuProps {
  readonly run: InvocationStatus;
  readonly label?: string;
}

export function CompareMenu({ run, label = 'Compare with…' }: CompareMenuProps) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const mayReplay = useMayChange();
  const { next, earlier = [] } =
    useSnapshot(['neighbours', run.invocation], () => loadNeighbours(backend, run)).value ?? {};
  const items = [...(next ? [next] : []), ...earlier].map((other) => ({
    id: other.invocation,
    title: runTitleOf(other),
    hint: `${other === next ? 'The next run' : 'Before it'}, ${timeText(other.startedAt, nowOf(backend))}, ${other.status}`,
  }));
  const replay = {
    id: 'published',
    title: 'Replay',
    hint: 'The published code, on what this run got. It writes and sends nothing',
  };
  if (items.length === 0 && !mayReplay) return null;
  return (
    <Menu
      label={label}
      items={mayReplay ? [replay, ...items] : items}
      onChoose={(other) => navigate(compareAddress(run.invocation, other))}
    >
      <Button data-testid="compare-menu">
        {label} <ChevronDown size={14} aria-hidden />
      </Button>
    </Menu>
  );
}
