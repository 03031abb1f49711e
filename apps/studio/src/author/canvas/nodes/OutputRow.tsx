/**
 * An output: its condition or part, and the dot that its edges leave.
 */
import { Handle, Position } from '@xyflow/react';
import { Plus } from 'lucide-react';
import type { MouseEvent } from 'react';
import { useStore } from 'zustand';
import { RESULT_PORT } from '../../../base/document/outputs.ts';
import { selectionStore, selectOutput } from '../../../base/document/selection-store.ts';
import { interact } from '../interaction-store.ts';
import type { OutputModel } from '../node-face.ts';
import { portMiddle } from '../../../base/graph/node-geometry.ts';
import { editOutput } from '../selected-output.ts';
import styles from './FunctionNode.module.css';

interface OutputRowProps {
  readonly node: string;
  readonly model: OutputModel;
  readonly isConnected: boolean;
}

export function OutputRow({ node, model, isConnected }: OutputRowProps) {
  const { id, output, kind, text, row } = model;
  const isSelected = useStore(
    selectionStore,
    (selection) => selection.selectedNode === node && selection.output === id,
  );
  const isResult = id === RESULT_PORT;
  function open(event: MouseEvent) {
    // React Flow would select the node in place of its output.
    event.stopPropagation();
    if (kind === 'else' || kind === 'timeout' || output.when === 'error') selectOutput(node, id);
    else editOutput(node, output);
  }
  return (
    <div className={styles['output']} data-kind={kind} data-selected={isSelected}>
      {isResult ? (
        <span className={styles['result']} aria-hidden>
          result
        </span>
      ) : (
        <button
          type="button"
          tabIndex={-1}
          className={styles['outputButton']}
          data-testid={`output-${node}-${text}`}
          onClick={open}
        >
          <span className={styles['tag']} title={text}>
            {text}
          </span>
        </button>
      )}
      <Handle
        type="source"
        id={id}
        position={Position.Right}
        className={styles['handle']}
        style={{ top: portMiddle(row) }}
        data-kind={kind}
        data-bound={isConnected}
        data-testid={`port-${node}-${text}`}
      />
    </div>
  );
}

export function AddOutput({ node }: { readonly node: string }) {
  return (
    <button
      type="button"
      tabIndex={-1}
      className={`nodrag ${styles['add'] ?? ''}`}
      aria-label={`Add an output to ${node}`}
      title="Add an output: when, else, on error, or a part of the result"
      onClick={() => interact({ kind: 'adding-output', node })}
    >
      <Plus size={14} aria-hidden />
    </button>
  );
}
