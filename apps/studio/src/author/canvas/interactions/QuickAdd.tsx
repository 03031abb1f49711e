/** Adding by typing: a name finds a block, a function or a DAG, or makes a new function. */
import { type KeyboardEvent, useEffect, useEffectEvent, useRef, useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { getDocument } from '../../../base/document/document-store.ts';
import { openTab } from '../../../base/document/inspector-tab-store.ts';
import { selectionStore, selectNode } from '../../../base/document/selection-store.ts';
import { isCodeBlock } from '../../../base/picture/block-look.ts';
import { type BlockId, BLOCKS, isForNode } from '../../library/blocks.ts';
import { createFunction, nameErrorOf } from '../../library/create-function.ts';
import { type Interaction, stopInteraction, useInteraction } from '../interaction-store.ts';
import { behindSelected } from '../selected-output.ts';
import { useReveal } from '../viewport.ts';
import { nodeUnder } from './pointer-targets.ts';
import { type AddOption, useAddOptions } from './use-add-options.ts';
import { openNewCode, useTakeEntry } from './use-take-entry.ts';
import styles from './QuickAdd.module.css';

type Adding = Extract<Interaction, { kind: 'adding' }>;

function questionOf(block: BlockId | undefined): string {
  if (block === undefined) return 'Type a name to add a node';
  if (block === 'new') return 'Name of the new function';
  if (block === 'dag') return 'Which DAG?';
  if (block === 'get' || block === 'put') return `Which key to ${block}?`;
  if (block === 'request') return 'Which URL? Or paste a curl command';
  const { title } = BLOCKS[block];
  return getDocument().nodes.length === 0
    ? `${title} needs a function. Type a name`
    : 'On which node?';
}

function QuickAddList({ adding }: { readonly adding: Adding }) {
  const backend = useBackend();
  const { block } = adding;
  const [text, setText] = useState('');
  const [active, setActive] = useState(0);
  const [error, setError] = useState<string>();
  const input = useRef<HTMLInputElement>(null);
  const { add, take, takeBlock } = useTakeEntry();
  const reveal = useReveal();
  const options = useAddOptions(text.trim(), block, (adding.link ?? adding.edge) !== undefined);
  useEffect(() => input.current?.focus(), []);
  useEffect(() => {
    document.querySelector(`#quick-add-${active}`)?.scrollIntoView({ block: 'nearest' });
  }, [active]);

  function applyTo(node: string | undefined) {
    if (node === undefined || !isForNode(block)) return;
    selectNode(node);
    reveal(node);
    take({ block }, adding, node);
  }
  // The node that a block asks for may also be clicked on the canvas.
  const onClick = useEffectEvent((event: MouseEvent) => {
    if (
      event.detail > 0 &&
      event.target instanceof Element &&
      event.target.closest('.react-flow__node')
    )
      applyTo(nodeUnder(event));
  });
  useEffect(() => {
    window.addEventListener('click', onClick, true);
    return () => window.removeEventListener('click', onClick, true);
  }, []);

  async function choose(option: AddOption | undefined) {
    if (option === undefined)
      setError(
        block === undefined || block === 'new' ? nameErrorOf(backend, text.trim()) : undefined,
      );
    else if (isCodeBlock(block)) await takeBlock(block, option.defaults, adding, option.curl);
    else if (option.block !== undefined) {
      const node = isForNode(option.block) ? selectionStore.getState().selectedNode : undefined;
      const isLinked = (adding.link ?? adding.edge) !== undefined;
      take(
        { block: option.block },
        { ...adding, ...(!isLinked && behindSelected(option.block)) },
        node,
      );
    } else if (option.callee === undefined) applyTo(option.node);
    else {
      const problem =
        option.isNew === true ? await createFunction(backend, option.name) : undefined;
      setError(problem);
      if (problem !== undefined) return;
      const id = add(option.callee, adding);
      // The block's form hangs on the node, which must be drawn first.
      if (isForNode(block)) requestAnimationFrame(() => applyTo(id));
      else if (option.isNew === true) openNewCode();
      else if (option.callee.wait !== undefined) openTab('options');
    }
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
        left: `clamp(8px, ${adding.anchor.x}px, calc(100% - 328px))`,
        top: `clamp(8px, ${adding.anchor.y}px, calc(100% - 340px))`,
      }}
      onBlur={(event) => {
        const isToNode = isForNode(block) && event.relatedTarget?.closest('.react-flow__node');
        if (!isToNode && !event.currentTarget.contains(event.relatedTarget)) stopInteraction();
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
        aria-label={questionOf(block)}
        placeholder={questionOf(block)}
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
      {block === 'dag' && options.length === 0 && (
        <p className={styles['empty']}>
          {text === ''
            ? 'There is no other published DAG yet.'
            : 'No published DAG has this in its name.'}
        </p>
      )}
      <div id="quick-add-list" role="listbox" aria-label="Choices" className={styles['list']}>
        {options.map((option, index) => (
          <div
            key={`${option.id} ${option.hint}`}
            id={`quick-add-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === active}
            className={styles['option']}
            data-testid={`quick-add-${option.id}`}
            onPointerMove={() => setActive(index)}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => void choose(option)}
          >
            {option.icon && <option.icon size={14} aria-hidden />}
            <span className={styles['name']} title={option.name}>
              {option.name}
            </span>
            <span className={styles['hint']} title={option.hint}>
              {option.hint}
            </span>
          </div>
        ))}
      </div>
    </div>
  );
}

export function QuickAdd() {
  const interaction = useInteraction((state) => state.interaction);
  return interaction.kind === 'adding' ? (
    <QuickAddList key={interaction.block} adding={interaction} />
  ) : null;
}
