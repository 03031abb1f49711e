/** Canvas, events and inspector for a graph that can be looked at but not changed. */
import '@xyflow/react/dist/style.css';
import type { DagDetail, FunctionDetail } from '@stormglass/contract';
import { ReactFlowProvider } from '@xyflow/react';
import { type ReactNode, useEffect, useMemo, useSyncExternalStore } from 'react';
import { Group, Panel, Separator } from 'react-resizable-panels';
import { useBackend } from '../../base/backend/backend.ts';
import { Dock } from '../workspace/Dock.tsx';
import { layoutRequestOf } from '../../author/canvas/layout/request-layout.ts';
import { tidyLayout } from '../../author/canvas/layout/tidy-layout.ts';
import { calleesOf } from '../../base/document/callees.ts';
import { fromDagBody, lacksPlaces } from '../../base/document/document.ts';
import { clearSelection, useSelectedNode } from '../../base/document/selection-store.ts';
import { RunPanel } from '../workspace/RunPanel.tsx';
import { runStoreOf } from '../../base/backend/run-store.ts';
import { PastCanvas } from './PastCanvas.tsx';
import { PastNode } from './PastNode.tsx';
import { usePresenting } from '../../base/page/use-presenting.ts';
import editorStyles from '../workspace/Workspace.module.css';

/** In a narrower window the inspector stands below the canvas. */
const SIDE_BY_SIDE_WIDTH_MIN = 600;

function onResize(listener: () => void): () => void {
  window.addEventListener('resize', listener);
  return () => window.removeEventListener('resize', listener);
}

export interface Program {
  readonly dag?: DagDetail | undefined;
  readonly functions: readonly FunctionDetail[];
  readonly subDags?: readonly DagDetail[] | undefined;
}

function pictureOf({ dag, functions: ran, subDags = [] }: Program) {
  const functions = new Map(ran.map((detail) => [detail.name, detail]));
  const callees = calleesOf(functions, new Map(subDags.map((one) => [one.name, one])));
  const document = fromDagBody(
    dag ?? { nodes: ran.map(({ name }) => ({ id: name, function: name })) },
  );
  if (dag === undefined || !lacksPlaces(dag)) return { functions, callees, document };
  const places = new Map(tidyLayout(layoutRequestOf(document, callees)));
  return { functions, callees, document: { ...document, places } };
}

interface ReadOnlyWorkspaceProps {
  readonly name: string;
  readonly program: Program;
  /** The DAG's current name; absent for a single function. */
  readonly dag: string | undefined;
  readonly isDeleted?: boolean | undefined;
  readonly invocation?: string;
  /** The bars above the canvas. */
  readonly children: ReactNode;
}

export function ReadOnlyWorkspace(props: ReadOnlyWorkspaceProps) {
  const { name, program, dag, isDeleted = false, invocation, children } = props;
  const backend = useBackend();
  const isNarrow = useSyncExternalStore(onResize, () => window.innerWidth < SIDE_BY_SIDE_WIDTH_MIN);
  const picture = useMemo(() => pictureOf(program), [program]);
  const selected = useSelectedNode();
  const node = picture.document.nodes.find(({ id }) => id === selected);
  const ran = node?.function === undefined ? undefined : picture.functions.get(node.function);
  const presenting = usePresenting();
  useEffect(() => {
    clearSelection();
    runStoreOf(backend).show(dag, invocation);
    return clearSelection;
  }, [backend, dag, invocation]);
  return (
    <div className={editorStyles['screen']} data-presenting={presenting}>
      {children}
      <Group
        key={String(isNarrow)}
        className={editorStyles['columns'] ?? ''}
        role="main"
        orientation={isNarrow ? 'vertical' : 'horizontal'}
      >
        <Panel minSize={isNarrow ? 160 : 320}>
          <Dock>
            <section
              className={editorStyles['canvas']}
              aria-label={`Canvas of ${name}`}
              data-region
            >
              <ReactFlowProvider key={invocation}>
                <PastCanvas
                  document={picture.document}
                  callees={picture.callees}
                  hasDags={program.subDags !== undefined}
                />
              </ReactFlowProvider>
            </section>
          </Dock>
        </Panel>
        <Separator
          className={editorStyles['separator'] ?? ''}
          aria-label="Width of the inspector"
        />
        <Panel minSize={isNarrow ? 160 : 264} defaultSize={isNarrow ? '45%' : '30%'}>
          <section className={editorStyles['inspector']} aria-label="Inspector" data-region>
            {node === undefined ? (
              <RunPanel dag={isDeleted ? undefined : dag} />
            ) : (
              <PastNode node={node.id} ran={ran} subDag={node.dag} edges={picture.document.edges} />
            )}
          </section>
        </Panel>
      </Group>
    </div>
  );
}
