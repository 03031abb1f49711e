/** A run on the graph and code that it ran. Nothing here changes the document that is being edited. */
// Imported first, so that the studio's styles override React Flow's.
import '@xyflow/react/dist/style.css';
import type { InvocationProgram } from '@stormglass/contract';
import { ReactFlowProvider } from '@xyflow/react';
import { useEffect, useMemo } from 'react';
import { Group, Panel, Separator } from 'react-resizable-panels';
import { useBackend } from '../backend/backend.ts';
import { versionsPlace } from '../page/Places.tsx';
import { Dock } from '../workspace/Dock.tsx';
import { TopBar } from '../page/TopBar.tsx';
import { usePageTitle } from '../ui/use-page-title.ts';
import { layoutRequestOf } from '../canvas/layout/request-layout.ts';
import { tidyLayout } from '../canvas/layout/tidy-layout.ts';
import { fromDagBody, lacksPlaces } from '../document/document.ts';
import { clearSelection, useSelectedNode } from '../document/selection-store.ts';
import { RunOverview } from '../run/result/RunOverview.tsx';
import { runStoreOf } from '../backend/run-store.ts';
import { listedRunAddress, runLabAddress } from '../address/addresses.ts';
import { PastBand } from './PastBand.tsx';
import { PastCanvas } from './PastCanvas.tsx';
import { PastNode } from './PastNode.tsx';
import type { PastRun } from './past-run.ts';
import { usePresenting } from '../page/use-presenting.ts';
import editorStyles from '../workspace/Workspace.module.css';

function pictureOf({ dag, functions: ran }: InvocationProgram) {
  const functions = new Map(ran.map((detail) => [detail.name, detail]));
  const document = fromDagBody(
    dag ?? { nodes: ran.map(({ name }) => ({ id: name, function: name })) },
  );
  if (dag === undefined || !lacksPlaces(dag)) return { functions, document };
  const places = new Map(tidyLayout(layoutRequestOf(document, functions, new Map())));
  return { functions, document: { ...document, places } };
}

export function PastRunScreen({ run }: { readonly run: PastRun }) {
  const backend = useBackend();
  const { record, program } = run;
  const { dag, invocation } = record;
  const name = dag ?? `${record.function}()`;
  const picture = useMemo(() => pictureOf(program), [program]);
  const selected = useSelectedNode();
  const node = picture.document.nodes.find(({ id }) => id === selected);
  const ran = node && picture.functions.get(node.function);
  const presenting = usePresenting();
  usePageTitle(name);
  useEffect(() => {
    clearSelection();
    runStoreOf(backend).show(dag, invocation);
    return clearSelection;
  }, [backend, dag, invocation]);
  const places = [
    { title: dag === undefined ? 'Run' : 'Edit', href: listedRunAddress(record), isCurrent: true },
    { title: 'Step', href: listedRunAddress(record, { t: 'live' }) },
    { title: 'Lab', href: runLabAddress(invocation) },
    versionsPlace(record),
  ];
  return (
    <div className={editorStyles['screen']} data-presenting={presenting}>
      <TopBar title={name} places={places} />
      <PastBand run={run} />
      <Group className={editorStyles['columns'] ?? ''} role="main">
        <Panel minSize={320}>
          <Dock>
            <section
              className={editorStyles['canvas']}
              aria-label={`Canvas of ${name}`}
              data-region
            >
              <ReactFlowProvider key={invocation}>
                <PastCanvas {...picture} />
              </ReactFlowProvider>
            </section>
          </Dock>
        </Panel>
        <Separator
          className={editorStyles['separator'] ?? ''}
          aria-label="Width of the inspector"
        />
        <Panel minSize={264} defaultSize="30%">
          <section className={editorStyles['inspector']} aria-label="Inspector" data-region>
            {node === undefined || ran === undefined ? (
              <RunOverview dag={record.deleted === true ? undefined : dag} />
            ) : (
              <PastNode node={node.id} ran={ran} edges={picture.document.edges} />
            )}
          </section>
        </Panel>
      </Group>
    </div>
  );
}
