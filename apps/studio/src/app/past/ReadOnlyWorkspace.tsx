/** A graph that can be looked at but not changed, with the inspector of its selected node. */
import type { DagDetail, FunctionDetail } from '@stormglass/contract';
import { useLayoutEffect, useMemo } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { clearSelection, useSelectedNode } from '../../base/document/selection-store.ts';
import { runStoreOf, useRun } from '../../base/backend/run-store.ts';
import { RunPicture } from '../../base/picture/RunPicture.tsx';
import type { ShownDag } from '../../base/picture/use-drawing.ts';
import { PastNode } from './PastNode.tsx';
import { RunGraph } from './RunGraph.tsx';
import type { RunTime } from './time/run-time.ts';
import styles from './Run.module.css';

export interface Program {
  readonly dag?: DagDetail | undefined;
  readonly functions: readonly FunctionDetail[];
}

const graphOf = ({ dag, functions }: Program): ShownDag =>
  dag ?? { nodes: functions.map(({ name }) => ({ id: name, function: name })), edges: [] };

/** A card above the graph may have selected the node. */
function reveal(inspector: HTMLElement | null): void {
  inspector?.scrollIntoView({ block: 'nearest' });
}

interface ReadOnlyWorkspaceProps {
  readonly name: string;
  readonly program: Program;
  /** The DAG's current name; absent for a single function. */
  readonly dag: string | undefined;
  readonly invocation: string | undefined;
  readonly time?: RunTime | undefined;
}

export function ReadOnlyWorkspace({
  name,
  program,
  dag,
  invocation,
  time,
}: ReadOnlyWorkspaceProps) {
  const backend = useBackend();
  const graph = useMemo(() => graphOf(program), [program]);
  const isCut = useRun((run) => run.trace?.missing !== undefined);
  const selected = useSelectedNode();
  const node = graph.nodes.find(({ id }) => id === selected);
  const ran = program.functions.find((one) => one.name === node?.function);
  useLayoutEffect(() => {
    clearSelection();
    runStoreOf(backend).show(dag, invocation);
    return clearSelection;
  }, [backend, dag, invocation]);
  return (
    <div className={styles['graph']} data-cut={isCut}>
      <section className={styles['canvas']} aria-label={`Canvas of ${name}`} data-region>
        <RunPicture key={invocation} grows>
          <RunGraph dag={graph} time={time} />
        </RunPicture>
      </section>
      {node !== undefined && (
        <section ref={reveal} className={styles['inspector']} aria-label="Inspector" data-region>
          <div>
            <PastNode node={node.id} ran={ran} subDag={node.dag} edges={graph.edges} />
          </div>
        </section>
      )}
    </div>
  );
}
