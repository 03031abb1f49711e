/** A graph that can be looked at but not changed, with the inspector of its selected node. */
import '@xyflow/react/dist/style.css';
import type { DagDetail, FunctionDetail } from '@stormglass/contract';
import { ReactFlowProvider } from '@xyflow/react';
import { useLayoutEffect, useMemo } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { layoutRequestOf } from '../../author/canvas/layout/request-layout.ts';
import { tidyLayout } from '../../author/canvas/layout/tidy-layout.ts';
import { notesAbove } from '../../author/canvas/note-geometry.ts';
import { calleesOf } from '../../base/document/callees.ts';
import { fromDagBody, lacksPlaces } from '../../base/document/document.ts';
import { clearSelection, useSelectedNode } from '../../base/document/selection-store.ts';
import { runStoreOf, useRun } from '../../base/backend/run-store.ts';
import { PastCanvas } from './PastCanvas.tsx';
import { PastNode } from './PastNode.tsx';
import styles from './Run.module.css';

export interface Program {
  readonly dag?: DagDetail | undefined;
  readonly functions: readonly FunctionDetail[];
  readonly subDags?: readonly DagDetail[] | undefined;
}

/** In a narrower window, a graph of more nodes is wrapped into rows, or its names could not be read. */
const NARROW = { width: 760, nodes: 3 };
/** The nodes' room on a narrow page: the window without the margins, and the canvas's height. */
const narrowShape = () => ({ width: innerWidth - 82, height: 396 });

function pictureOf({ dag, functions: ran, subDags = [] }: Program) {
  const functions = new Map(ran.map((detail) => [detail.name, detail]));
  const callees = calleesOf(functions, new Map(subDags.map((one) => [one.name, one])));
  const document = fromDagBody(
    dag ?? { nodes: ran.map(({ name }) => ({ id: name, function: name })) },
  );
  const isWrapped = innerWidth < NARROW.width && document.nodes.length > NARROW.nodes;
  const picture = { functions, callees, document, isWrapped };
  if (dag === undefined || !(isWrapped || lacksPlaces(dag))) return picture;
  const request = layoutRequestOf(document, callees);
  const places = new Map(tidyLayout(isWrapped ? { ...request, shape: narrowShape() } : request));
  const notes = isWrapped ? { notes: notesAbove(document.notes ?? []) } : {};
  return { ...picture, document: { ...document, places, ...notes } };
}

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
}

export function ReadOnlyWorkspace({ name, program, dag, invocation }: ReadOnlyWorkspaceProps) {
  const backend = useBackend();
  const picture = useMemo(() => pictureOf(program), [program]);
  const isCut = useRun((run) => run.trace?.missing !== undefined);
  const selected = useSelectedNode();
  const node = picture.document.nodes.find(({ id }) => id === selected);
  const ran = node?.function === undefined ? undefined : picture.functions.get(node.function);
  useLayoutEffect(() => {
    clearSelection();
    runStoreOf(backend).show(dag, invocation);
    return clearSelection;
  }, [backend, dag, invocation]);
  return (
    <div className={styles['graph']} data-cut={isCut} data-wrapped={picture.isWrapped}>
      <section className={styles['canvas']} aria-label={`Canvas of ${name}`} data-region>
        <ReactFlowProvider key={invocation}>
          <PastCanvas
            document={picture.document}
            callees={picture.callees}
            hasDags={program.subDags !== undefined}
          />
        </ReactFlowProvider>
      </section>
      {node !== undefined && (
        <section ref={reveal} className={styles['inspector']} aria-label="Inspector" data-region>
          <div>
            <PastNode node={node.id} ran={ran} subDag={node.dag} edges={picture.document.edges} />
          </div>
        </section>
      )}
    </div>
  );
}
