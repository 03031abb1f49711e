/** A graph that can be looked at but not changed, with the panel of its selected node. */
import type { DagDetail, FunctionDetail } from '@stormglass/contract';
import { type ReactNode, useLayoutEffect, useMemo, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import {
  clearSelection,
  selectionStore,
  selectNode,
  useSelectedNode,
} from '../../base/document/selection-store.ts';
import { runStoreOf, useRun } from '../../base/backend/run-store.ts';
import { runFloorParts } from '../../base/dag-picture/run-floor-parts.ts';
import { RunPicture } from '../../base/dag-picture/RunPicture.tsx';
import type { ShownDag } from '../../base/dag-picture/use-drawing.ts';
import { PastNode } from './PastNode.tsx';
import { RunGraph } from './RunGraph.tsx';
import type { RunTime } from './time/run-time.ts';
import { boxesOf } from '../../base/blocks/drawn-names.ts';
import { sentenceOf } from '../../base/blocks/sentence.ts';
import { useShownNode } from '../../base/run/marks/use-shown-node.ts';
import panel from '../../author/panel/Panel.module.css';
import styles from './Run.module.css';
import { withInvokedCalls } from '../../base/document/invoked-calls.ts';
import { useSameJson } from '../../base/ui/use-same-json.ts';

export interface Program {
  readonly dag?: DagDetail | undefined;
  readonly functions: readonly FunctionDetail[];
}

/** A function that runs alone comes before those that it has invoked. */
const graphOf = ({ dag, functions }: Program): ShownDag => ({
  ...(dag ?? {
    nodes: functions.slice(0, 1).map(({ name }) => ({ id: name, function: name })),
    edges: [],
  }),
  functions,
});

/** A card above the graph may have selected the node. */
function reveal(section: HTMLElement | null): void {
  section?.scrollIntoView({ block: 'nearest' });
}

interface ReadOnlyWorkspaceProps {
  readonly name: string;
  readonly program: Program;
  /** The DAG's current name; absent for a single function. */
  readonly dag: string | undefined;
  readonly invocation: string | undefined;
  readonly time?: RunTime | undefined;
  /** The node that is selected at first. */
  readonly opensAt?: string | undefined;
  /** Says why the selected node ran. */
  readonly cause?: ReactNode;
}

export function ReadOnlyWorkspace({
  name,
  program,
  dag,
  invocation,
  time,
  opensAt,
  cause,
}: ReadOnlyWorkspaceProps) {
  const backend = useBackend();
  const records = useRun((shown) => shown.records);
  const graph = useSameJson(
    useMemo(() => withInvokedCalls(graphOf(program), records), [program, records]),
  );
  const boxes = useMemo(() => boxesOf(graph), [graph]);
  const isCut = useRun((run) => run.trace?.missing !== undefined);
  const selected = useSelectedNode();
  const node = graph.nodes.find(({ id }) => id === selected);
  const ran = program.functions.find((fn) => fn.name === node?.function);
  // The page does not scroll to a node that it has opened by itself.
  const [hasChosen, setHasChosen] = useState(false);
  const { run } = useShownNode(selected ?? '');
  const sentence = node && sentenceOf(node, graph, run?.arguments);
  useLayoutEffect(() => {
    clearSelection();
    runStoreOf(backend).show(dag, invocation);
    return clearSelection;
  }, [backend, dag, invocation]);
  useLayoutEffect(() => {
    if (opensAt === undefined || selectionStore.getState().selectedNode !== undefined)
      return undefined;
    selectNode(opensAt);
    return selectionStore.subscribe(() => setHasChosen(true));
  }, [opensAt, invocation]);
  return (
    <div className={styles['graph']} data-cut={isCut}>
      <section className={styles['canvas']} aria-label={`Canvas of ${name}`} data-region>
        <RunPicture parts={runFloorParts} key={invocation} grows>
          <RunGraph dag={graph} time={time} />
        </RunPicture>
      </section>
      {node !== undefined && (
        <section
          ref={selected === opensAt && !hasChosen ? undefined : reveal}
          className={`${panel['panel']} ${styles['node']}`}
          aria-label="Panel"
          data-testid="panel"
          data-region
          data-wide={(run?.requests.length ?? 0) > 0 || undefined}
        >
          <PastNode
            key={node.id}
            node={node}
            ran={ran}
            edges={graph.edges}
            sentence={sentence}
            box={boxes.find(({ nodes }) => nodes.includes(node.id))}
            cause={cause}
          />
        </section>
      )}
    </div>
  );
}
