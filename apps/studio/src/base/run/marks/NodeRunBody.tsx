/** A node's part of the shown run, in the foot of its box on the canvas. */
import type { NodeRun } from '@stormglass/contract';
import type { DagEdge, DagNode } from '@stormglass/core';
import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useBackend } from '../../backend/backend.ts';
import { conflictKindOf, useRunConflicts } from '../../backend/run-conflicts.ts';
import { useRun } from '../../backend/run-store.ts';
import type { Card } from '../../blocks/drawing.ts';
import { openPanel } from '../../document/panel-store.ts';
import { explainAccess } from './explain-access.ts';
import { useSelectedNode } from '../../document/selection-store.ts';
import { useSkipCause } from '../../document/use-node-run.ts';
import { handlersOf } from '../../text/flow-texts.ts';
import { namesText } from '../../text/phrases.ts';
import { promptOf } from '../../text/wait-texts.ts';
import { Suspense } from '../../ui/Suspense.tsx';
import { openWaitsOf } from '../waits/open-waits.ts';
import { type Access, leadingAccessOf } from './node-accesses.ts';
import { NodeRunRows, NodeTag, roomIn } from './NodeParts.tsx';
import { outcomeLookOf } from './outcome-look.ts';
import { blockOutcomeLabel, itemWordsOf, resultWordsOf } from './block-result.ts';
import { useBoxRun } from './use-box-run.ts';
import { useShownNode } from './use-shown-node.ts';
import { showResult } from './value-store.ts';
import { lazyComponent } from '../../ui/lazy-component.ts';
import styles from './NodeRunBody.module.css';

const NodeWaits = lazyComponent(async () => (await import('../waits/NodeWaits.tsx')).NodeWaits);

/** Two lines of text hold about this many characters for each monospaced one of a row. */
const CAUSE_LENGTH_PER_ROOM = 2.8;

interface NodeRunBodyProps {
  readonly node: DagNode;
  /** The edges that leave it. */
  readonly edges: readonly DagEdge[];
  /** All edges of the DAG as it ran. The editor has its document instead. */
  readonly ranEdges?: readonly DagEdge[];
  readonly isSink: boolean;
  /** The *For each* whose items the node runs. */
  readonly box?: Card | undefined;
  /** Canvas pixels. */
  readonly width: number;
  /** The size of its type, in canvas pixels. */
  readonly print: number;
}

export function NodeRunBody(props: NodeRunBodyProps) {
  const { run, isCommitted } = useShownNode(props.node.id);
  if (run === undefined) return <p className={styles['idle']} aria-hidden />;
  return <Body {...props} run={run} isCommitted={isCommitted} />;
}

function Body(props: NodeRunBodyProps & { readonly run: NodeRun; readonly isCommitted: boolean }) {
  const { node, edges, run, isSink, isCommitted } = props;
  const backend = useBackend();
  const isSelected = useSelectedNode() === node.id;
  const { kinds, timeline } = useRunConflicts((state) => state);
  const waits = useRun(useShallow((state) => openWaitsOf(state, run.node)));
  const invocation = useRun((state) => state.invocation ?? '');
  const [wait] = waits;
  const handlers = useRun(({ nodes }) => namesText(handlersOf(run, nodes)));
  const room = roomIn(props.width, props.print);
  const whole = useSkipCause(run, blockOutcomeLabel, props.ranEdges) ?? '';
  // A cause that would be cut gives way to the event's shorter reason. The inspector has it whole.
  const isCut = props.ranEdges !== undefined && whole.length > CAUSE_LENGTH_PER_ROOM * room;
  const cause = whole === '' || isCut ? undefined : whole;
  const conflictOf = (access: Access) => conflictKindOf(kinds, access);
  const lead = leadingAccessOf(run, conflictOf);
  const isDryRun = useRun(({ outcome }) => outcome?.isDryRun === true);
  // In a dry run a wait times out immediately, which is no fault of the drawing.
  const isPassedOver = isDryRun && node.wait !== undefined && run.error?.type === 'timeout';
  const status = wait === undefined && !isPassedOver ? run.status : 'suspended';
  const word = isPassedOver ? 'would wait here' : wait && promptOf(wait);
  const boxRun = useBoxRun(props.box);
  const itemWords =
    boxRun && run.status === 'succeeded'
      ? itemWordsOf(boxRun.count, boxRun.items.filter(({ outcome }) => outcome === 'failed').length)
      : undefined;
  const ownWords = useMemo(
    () => (run.items === undefined ? resultWordsOf(node, run.result) : undefined),
    [node, run.items, run.result],
  );
  const answers = wait && (
    <Suspense>
      <NodeWaits
        invocation={invocation}
        node={node.id}
        waits={waits}
        onOpen={() => openPanel(node.id)}
      />
    </Suspense>
  );
  const showAccesses = () => {
    const explained = lead ?? (run.reads.length === 1 ? run.reads[0] : undefined);
    if (explained === undefined) openPanel(node.id, 'ran');
    else explainAccess(backend, explained);
  };
  return (
    <div
      className={styles['body']}
      data-testid={`node-${node.id}-status`}
      data-status={status}
      data-skipped={run.skipped !== undefined || undefined}
      data-attempt={run.attempt}
      data-look={
        wait === undefined && !isPassedOver ? outcomeLookOf(run, lead !== undefined) : status
      }
    >
      <NodeRunRows
        node={node}
        edges={edges}
        run={run}
        room={room}
        status={status}
        word={word}
        words={itemWords ?? ownWords}
        note={answers ?? cause}
        timeline={timeline}
        conflictOf={conflictOf}
        isInTabOrder={isSelected}
        onValue={(json) => showResult(node.id, json)}
        onAccesses={showAccesses}
      />
      <span className={styles['tag']}>
        <NodeTag
          node={node}
          run={run}
          isCommitted={isCommitted}
          handlers={handlers}
          hasItemWords={itemWords !== undefined}
        />
      </span>
      {isSink && run.result !== undefined && (
        // A screen reader announces the run's result whole.
        <output className="visually-hidden" data-testid="result" data-node={node.id}>
          {run.result}
        </output>
      )}
    </div>
  );
}
