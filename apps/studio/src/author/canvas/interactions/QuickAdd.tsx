/** Adding by typing: a name finds a block, a function or a DAG, or makes a new function. */
import { Fragment, type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { BlockIcon } from '../../../base/blocks/Sentence.tsx';
import { createFunction, nameErrorOf } from '../../library/create-function.ts';
import { type Interaction, stopInteraction, useInteraction } from '../interaction-store.ts';
import { type AddOption, useAddOptions } from './use-add-options.ts';
import { useTakeEntry } from './use-take-entry.ts';
import styles from './QuickAdd.module.css';

type Adding = Extract<Interaction, { kind: 'adding' }>;

const QUESTIONS = {
  any: 'Type a name to add a node',
  new: 'Name of the new function',
  dag: 'Which DAG?',
};

function QuickAddList({ adding }: { readonly adding: Adding }) {
  const backend = useBackend();
  const { block, to, anchor } = adding;
  const [text, setText] = useState('');
  const [active, setActive] = useState(0);
  const [error, setError] = useState<string>();
  const input = useRef<HTMLInputElement>(null);
  const take = useTakeEntry();
  const options = useAddOptions(text.trim(), block, (to.link ?? to.line ?? to.box) !== undefined);
  const question = QUESTIONS[block ?? 'any'];
  useEffect(() => input.current?.focus({ preventScroll: true }), []);
  useEffect(() => {
    document.querySelector(`#quick-add-${active}`)?.scrollIntoView({ block: 'nearest' });
  }, [active]);

  async function choose(option: AddOption | undefined) {
    if (option === undefined)
      return setError(block === 'dag' ? undefined : nameErrorOf(backend, text.trim()));
    const { entry } = option;
    const problem = entry.isNew === true ? await createFunction(backend, option.name) : undefined;
    setError(problem);
    if (problem === undefined) take(entry, to, anchor);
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
        top: `clamp(8px, ${adding.anchor.y}px, calc(100% - 420px))`,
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
        aria-label={question}
        placeholder={question}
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
            : 'No published DAG matches this name.'}
        </p>
      )}
      <div id="quick-add-list" role="listbox" aria-label="Choices" className={styles['list']}>
        {options.map((option, index) => (
          <Fragment key={`${option.id} ${option.hint}`}>
            {text === '' && option.group !== options[index - 1]?.group && (
              <p aria-hidden className={styles['group']}>
                {option.group}
              </p>
            )}
            <div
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
              <BlockIcon look={option.look} />
              <span className={styles['name']} title={option.name}>
                {option.name}
              </span>
              <span className={styles['hint']} title={option.hint}>
                {option.hint}
              </span>
            </div>
          </Fragment>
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
