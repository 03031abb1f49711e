/**
 * An output: a value with its dot, or an outcome as a tag that points to where its lines begin.
 */
import { Handle, Position } from '@xyflow/react';
import { Plus } from 'lucide-react';
import { type MouseEvent, useRef } from 'react';
import { useStore } from 'zustand';
import { RESULT_PORT } from '../../../base/document/outputs.ts';
import { selectionStore, selectOutput } from '../../../base/document/selection-store.ts';
import { interact } from '../interaction-store.ts';
import { forwardPress } from '../interactions/dragged-link.ts';
import type { OutputModel } from '../node-face.ts';
import { portMiddle } from '../../../base/graph/node-geometry.ts';
import { editOutput } from '../selected-output.ts';
import styles from './FunctionNode.module.css';

interface OutputRowProps {
  readonly node: string;
  readonly model: OutputModel;
}

export function OutputRow({ node, model }: OutputRowProps) {
  const { id, output, kind, text, row, note, state, isTyped } = model;
  const handle = useRef<HTMLDivElement>(null);
  const isSelected = useStore(
    selectionStore,
    (selection) => selection.selectedNode === node && selection.output === id,
  );
  // The words begin a line just as the dot does.
  const drag = (event: MouseEvent) => forwardPress(event, handle.current);
  function open(event: MouseEvent) {
    // React Flow would select the node in place of its output.
    event.stopPropagation();
    if (isTyped) editOutput(node, output);
    else selectOutput(node, id);
  }
  return (
    <>
      {note !== undefined && (
        <span className={styles['note']}>
          <span>{note}</span>
        </span>
      )}
      <div
        className={styles['output']}
        data-output={id}
        data-kind={kind}
        data-state={state}
        data-selected={isSelected}
      >
        {id === RESULT_PORT ? (
          <span className={`nodrag ${styles['result'] ?? ''}`} aria-hidden onMouseDown={drag}>
            result
          </span>
        ) : (
          <button
            type="button"
            tabIndex={-1}
            className={`nodrag ${styles['outputButton'] ?? ''}`}
            data-testid={`output-${node}-${text}`}
            onMouseDown={drag}
            onClick={open}
          >
            <span className={styles[kind === 'always' ? 'field' : 'outcome']} title={text}>
              {text}
            </span>
          </button>
        )}
        <Handle
          ref={handle}
          type="source"
          id={id}
          position={Position.Right}
          className={styles['handle']}
          style={{ top: portMiddle(row) }}
          data-tip={kind !== 'always' || undefined}
          data-bound={state === 'connected'}
          data-testid={`port-${node}-${text}`}
        />
      </div>
    </>
  );
}

export function AddOutput({ node }: { readonly node: string }) {
  return (
    <button
      type="button"
      tabIndex={-1}
      className={`nodrag ${styles['add'] ?? ''}`}
      aria-label={`Add an output to ${node}`}
      title="Add an output: when, else, on error, or a field of the result"
      onClick={() => interact({ kind: 'adding-output', node })}
    >
      <Plus size={14} aria-hidden />
    </button>
  );
}
