/**
 * Adding by typing: a name finds a function, a DAG or the wait, or makes a new function.
 */
import { withSubDags } from '@stormglass/core';
import { Hourglass, Plus, Workflow } from 'lucide-react';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { createFunction, nameErrorOf } from '../../library/create-function.ts';
import { matchFunctions } from '../../library/match-functions.ts';
import { useCallees, useDags } from '../../../base/document/callee-store.ts';
import { calleeKey } from '../../../base/document/callees.ts';
import { useOpenDocument } from '../../../base/document/document-store.ts';
import { openTab } from '../../../base/document/inspector-tab-store.ts';
import { useFunctions } from '../../../base/document/function-store.ts';
import { addNodeOf, edgeWithKey, insertNode } from '../gestures.ts';
import { useReveal } from '../viewport.ts';
import { type Interaction, stopInteraction, useInteraction } from '../interaction-store.ts';
import { openWorkbench } from '../../../base/document/workbench-store.ts';
import styles from './QuickAdd.module.css';

const MATCHES_MAX = 7;
const DAG_MATCHES_MAX = 3;

type Adding = Extract<Interaction, { kind: 'adding' }>;

interface Option {
  readonly name: string;
  readonly isNew: boolean;
  readonly isDag?: true;
  readonly isWait?: true;
  readonly signature: string;
}

const WAIT: Option = {
  name: 'wait',
  isNew: false,
  isWait: true,
  signature: 'for a resume or a time',
};

/** The DAGs whose name has the text, except those that contain the open one. */
function useDagOptions(text: string): readonly Option[] {
  const dags = useDags(true);
  const callees = useCallees();
  const open = useOpenDocument(({ name }) => name);
  return [...(dags?.keys() ?? [])]
    .filter((name) => name.toLowerCase().includes(text.toLowerCase()))
    .filter((name) => !withSubDags([name], (inner) => dags?.get(inner)).has(open))
    .toSorted((a, b) => a.length - b.length)
    .slice(0, DAG_MATCHES_MAX)
    .map((name) => {
      const ports = callees?.get(calleeKey({ dag: name }))?.parameters ?? [];
      return { name, isNew: false, isDag: true, signature: `DAG (${ports.join(', ')})` };
    });
}

function useOptions(text: string): readonly Option[] {
  const backend = useBackend();
  const functions = useFunctions((state) => state.functions);
  const name = text.trim();
  const found = matchFunctions([...(functions?.values() ?? [])], name)
    .slice(0, MATCHES_MAX)
    .map((summary) => ({
      name: summary.name,
      isNew: false,
      signature: `(${summary.parameters.join(', ')})`,
    }));
  const canCreate = name !== '' && nameErrorOf(backend, name) === undefined;
  const created = canCreate ? [{ name, isNew: true, signature: 'new function' }] : [];
  const others = [
    ...useDagOptions(name),
    ...(WAIT.name.startsWith(name.toLowerCase()) ? [WAIT] : []),
  ];
  // These come before the new function only under their whole name, so that Enter still creates.
  const isNamed = (option: Option) => option.name === name;
  return [
    ...found,
    ...others.filter(isNamed),
    ...created,
    ...others.filter((one) => !isNamed(one)),
  ];
}

function QuickAddList({ adding }: { readonly adding: Adding }) {
  const backend = useBackend();
  const [text, setText] = useState('');
  const [active, setActive] = useState(0);
  const [error, setError] = useState<string>();
  const input = useRef<HTMLInputElement>(null);
  const reveal = useReveal();
  const options = useOptions(text);
  useEffect(() => input.current?.focus(), []);

  async function choose(option: Option | undefined) {
    if (option === undefined) {
      setError(nameErrorOf(backend, text.trim()));
      return;
    }
    const problem = option.isNew ? await createFunction(backend, option.name) : undefined;
    setError(problem);
    if (problem !== undefined) return;
    const named = option.isDag ? { dag: option.name } : { function: option.name };
    const callee = option.isWait ? { wait: {} } : named;
    const edge = edgeWithKey(adding.edge);
    const id =
      edge === undefined
        ? addNodeOf(backend, callee, adding.place, adding.link)
        : insertNode(backend, callee, adding.place, edge);
    stopInteraction();
    if (option.isNew) openWorkbench();
    if (option.isWait) openTab('options');
    requestAnimationFrame(() => reveal(id));
  }

  function onKeyDown(event: KeyboardEvent) {
    event.stopPropagation();
    const last = options.length - 1;
    if (event.key === 'ArrowDown') setActive(Math.min(active + 1, last));
    else if (event.key === 'ArrowUp') setActive(Math.max(active - 1, 0));
    else if (event.key === 'Enter') void choose(options[active]);
    else if (event.key === 'Escape') stopInteraction();
    else return;
    event.preventDefault();
  }

  return (
    <div
      className={`nodrag nopan nowheel ${styles['box'] ?? ''}`}
      style={{
        left: `clamp(8px, ${adding.anchor.x}px, calc(100% - 288px))`,
        top: `clamp(8px, ${adding.anchor.y}px, calc(100% - 340px))`,
      }}
      onBlur={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget)) stopInteraction();
      }}
    >
      <input
        ref={input}
        className={styles['input']}
        data-testid="quick-add"
        role="combobox"
        aria-expanded
        aria-controls="quick-add-list"
        aria-activedescendant={options.length === 0 ? undefined : `quick-add-${active}`}
        aria-label="Name of a function to add"
        placeholder="Type a name to add a function or DAG"
        spellCheck={false}
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          setActive(0);
          setError(undefined);
        }}
        onKeyDown={onKeyDown}
      />
      {error === undefined ? null : (
        <p role="alert" className={styles['error']}>
          {error}
        </p>
      )}
      <div id="quick-add-list" role="listbox" aria-label="Functions" className={styles['list']}>
        {options.map((option, index) => (
          <div
            key={`${option.signature} ${option.name}`}
            id={`quick-add-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === active}
            className={styles['option']}
            data-testid={
              option.isNew
                ? 'quick-add-new'
                : `quick-add-${option.isDag ? 'dag-' : ''}${option.isWait ? 'node-' : ''}${option.name}`
            }
            onPointerMove={() => setActive(index)}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => void choose(option)}
          >
            {option.isNew ? <Plus size={14} aria-hidden /> : null}
            {option.isDag ? <Workflow size={14} aria-hidden /> : null}
            {option.isWait ? <Hourglass size={14} aria-hidden /> : null}
            <span className={styles['name']}>{option.name}</span>
            <span className={styles['signature']}>{option.signature}</span>
          </div>
        ))}
      </div>
    </div>
  );
}

export function QuickAdd() {
  const interaction = useInteraction((state) => state.interaction);
  return interaction.kind === 'adding' ? <QuickAddList adding={interaction} /> : null;
}
