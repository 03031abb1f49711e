/**
 * The input that renames a node. Enter commits, Esc cancels, and errors appear below it.
 */
import type { NodeId } from '@stormglass/core';
import { useEffect, useRef, useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { renameCard } from '../../edits/actions.ts';
import { stopInteraction } from '../interaction-store.ts';
import styles from './Card.module.css';

export function NodeName({ node }: { readonly node: NodeId }) {
  const backend = useBackend();
  const [name, setName] = useState(node);
  const [error, setError] = useState<string>();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.select(), []);

  function commit() {
    const refusal = renameCard(backend, node, name);
    setError(refusal);
    if (refusal === undefined) stopInteraction();
  }

  return (
    <span className={styles['rename']}>
      <input
        ref={input}
        className={`nodrag nopan ${styles['renameInput'] ?? ''}`}
        aria-label={`New name of ${node}`}
        aria-invalid={error !== undefined}
        aria-describedby={error === undefined ? undefined : `rename-error-${node}`}
        value={name}
        spellCheck={false}
        onChange={(event) => {
          setName(event.target.value);
          setError(undefined);
        }}
        onBlur={() => {
          renameCard(backend, node, name);
          stopInteraction();
        }}
        onKeyDown={(event) => {
          event.stopPropagation();
          if (event.key === 'Enter') commit();
          if (event.key === 'Escape') stopInteraction();
        }}
      />
      {error === undefined ? null : (
        <span id={`rename-error-${node}`} role="alert" className={styles['renameError']}>
          {error}
        </span>
      )}
    </span>
  );
}
