/**
 * The selected node or output. Loaded when something is selected first.
 */
import { calleeOf, type DagNode } from '@stormglass/core';
import { useStore } from 'zustand';
import { Code, MoveHorizontal, Pencil, Trash2, X } from 'lucide-react';
import { selectedOutput } from '../../author/canvas/selected-output.ts';
import { openSubDag } from '../../author/canvas/sub-dag-navigation.ts';
import type { Output } from '../../base/document/outputs.ts';
import { removeOutput, removeSelected } from '../../author/canvas/gestures.ts';
import { interact } from '../../author/canvas/interaction-store.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { Rerun } from '../../base/run/again/Rerun.tsx';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { useDocument } from '../../base/document/document-store.ts';
import { clearSelection, selectionStore } from '../../base/document/selection-store.ts';
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { NodeInspector } from '../../inspect/inspector/NodeInspector.tsx';
import { commands, offeredCommands, useCommandKeys } from '../../base/ui/commands.ts';
import { Shortcut } from '../../base/ui/Shortcut.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { sentenceOf } from '../../base/blocks/sentence.ts';
import { useBlockSources } from '../../base/blocks/use-block-functions.ts';
import { useShownNode } from '../../base/run/marks/use-shown-node.ts';
import styles from './Workspace.module.css';

const OptionsTab = lazyComponent(
  async () => (await import('../../author/flow-forms/OptionsTab.tsx')).OptionsTab,
);
const OutputForm = lazyComponent(
  async () => (await import('../../author/flow-forms/OutputForm.tsx')).OutputForm,
);

function SubDagCode({ dag }: { readonly dag: string }) {
  return (
    <div className={styles['subDag']}>
      <p>
        This node runs the DAG <strong>{dag}</strong>, in the same session and commit. Its ports are
        the open ports of that DAG.
      </p>
      <Button onPress={() => openSubDag({ dag })}>Open the DAG</Button>
    </div>
  );
}

function ToWorkbench() {
  useCommandKeys({ 'run-alone': () => openWorkbench('run') });
  return (
    <Button data-testid="open-workbench" onPress={() => openWorkbench('focus')}>
      <Code size={14} aria-hidden />
      Open the code
      <Shortcut keys={commands.code.keys[0]} />
    </Button>
  );
}

function WidenButton() {
  return (
    <IconButton
      label="Wider or narrower"
      shortcut={commands['widen-inspector'].keys[0]}
      data-testid="widen-inspector"
      onPress={() => offeredCommands().get('widen-inspector')?.()}
    >
      <MoveHorizontal size={16} aria-hidden />
    </IconButton>
  );
}

function OpenOutput({ node, output }: { readonly node: string; readonly output: Output }) {
  return (
    <>
      <div className={styles['inspectorHead']}>
        <h2 className={styles['inspectorTitle']} title={node}>
          {node}
        </h2>
        <span className={styles['inspectorKind']}>output</span>
        <IconButton
          label="Delete this output"
          shortcut={commands.remove.keys[0]}
          onPress={() => removeOutput(node, output)}
        >
          <Trash2 size={16} aria-hidden />
        </IconButton>
        <IconButton label="Close" onPress={clearSelection}>
          <X size={16} aria-hidden />
        </IconButton>
      </div>
      <Suspense>
        <OutputForm key={node} node={node} output={output} />
      </Suspense>
    </>
  );
}

function NodeHead({ of }: { readonly of: DagNode }) {
  const [node, callee] = [of.id, calleeOf(of)];
  return (
    <div className={styles['inspectorHead']}>
      <h2 className={styles['inspectorTitle']} title={node}>
        {node}
      </h2>
      <span
        className={styles['inspectorKind']}
        title={
          of.wait === undefined
            ? `${of.dag === undefined ? 'Function' : 'DAG'} ${callee}`
            : undefined
        }
      >
        {callee === node ? null : <code>{callee}</code>}
      </span>
      <WidenButton />
      <IconButton
        label={`Rename ${node}`}
        shortcut={commands.rename.keys[0]}
        onPress={() => interact({ kind: 'renaming', node })}
      >
        <Pencil size={16} aria-hidden />
      </IconButton>
      <IconButton
        label={`Delete ${node}`}
        shortcut={commands.remove.keys[0]}
        data-testid="delete-node"
        onPress={() => removeSelected(new Set([node]), new Set())}
      >
        <Trash2 size={16} aria-hidden />
      </IconButton>
      <IconButton label="Close" onPress={clearSelection}>
        <X size={16} aria-hidden />
      </IconButton>
    </div>
  );
}

export function SelectionInspector() {
  const selection = useStore(selectionStore);
  const { selectedNode } = selection;
  const document = useDocument();
  const run = useRun(({ outcome }) => outcome);
  const { nodes, edges } = document;
  const output = selectedOutput(document, selection);
  const node = nodes.find(({ id }) => id === selectedNode);
  const functions = useBlockSources();
  const called = useShownNode(selectedNode ?? '').run;
  if (node !== undefined && output !== undefined)
    return <OpenOutput node={node.id} output={output} />;
  if (node !== undefined) {
    return (
      <>
        <NodeHead of={node} />
        <p className={styles['toWorkbench']}>
          {node.function !== undefined && <ToWorkbench />}
          <Rerun run={run} from={node.id} />
        </p>
        <NodeInspector
          edges={edges}
          node={node.id}
          sentence={
            node.wait ? undefined : sentenceOf(node, { nodes, edges, functions }, called?.arguments)
          }
          codeTab={node.dag && <SubDagCode dag={node.dag} />}
          optionsTab={
            <Suspense>
              <OptionsTab key={node.id} node={node} />
            </Suspense>
          }
        />
      </>
    );
  }
  return null;
}
