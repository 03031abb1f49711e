/** The rows of the library. Each is one control, which can also be dragged to the canvas. */
import { Database, Plus } from 'lucide-react';
import { type ComponentProps, memo } from 'react';
import { useStore } from 'zustand';
import { useFunctions } from '../../base/document/function-store.ts';
import { selectFunction, selectionStore } from '../../base/document/selection-store.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import type { BlockEntry } from './blocks.ts';
import { dragProps, type LibraryEntry, pickEntry } from './library-store.ts';
import styles from './Library.module.css';
import { LOOKS } from '../../base/blocks/looks.ts';
import { BlockIcon } from '../../base/blocks/Sentence.tsx';

const WITH_KEYS = { ...LOOKS.function, icon: Database };

interface RowProps extends ComponentProps<'div'> {
  readonly entry: LibraryEntry;
  readonly onPress: () => void;
}

/** No `button`, because Firefox does not drag one. */
function Row({ entry, onPress, ...props }: RowProps) {
  return (
    <div
      className={styles['main']}
      role="button"
      tabIndex={0}
      onClick={onPress}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        onPress();
      }}
      {...dragProps(entry)}
      {...props}
    />
  );
}

export function BlockItem({
  block,
  onPress,
}: {
  readonly block: BlockEntry;
  readonly onPress: () => void;
}) {
  const { id, title, hint, choice } = block;
  return (
    <li className={styles['item']} data-kind={id}>
      <Row
        entry={{ ...choice, title }}
        onPress={onPress}
        title={hint || undefined}
        data-testid={id === 'new' ? 'new-function' : `block-${id}`}
      >
        <BlockIcon look={block} />
        {title}
      </Row>
    </li>
  );
}

/** A click opens the code. A double click and the plus, which appears under the pointer, add a node. */
function FunctionItemView({ name, ports }: { readonly name: string; readonly ports: string }) {
  const isOpen = useStore(selectionStore, (selection) => selection.openFunction === name);
  const hasDraft = useFunctions((state) => state.drafts.has(name));
  const usesCloud = useFunctions(
    ({ drafts, functions }) =>
      (drafts.get(name)?.signature ?? functions?.get(name))?.usesCloud === true,
  );
  const hasProblem = useFunctions((state) => state.problems.get(name)?.['line'] !== undefined);
  const state = hasProblem ? 'does not parse' : hasDraft ? 'draft' : undefined;
  const add = () => pickEntry({ function: name });
  return (
    <li className={styles['item']} data-kind="function" data-open={isOpen}>
      <Row
        entry={{ function: name }}
        onPress={() => selectFunction(name)}
        onDoubleClick={add}
        aria-description="Opens the code"
        data-testid={`library-item-${name}`}
      >
        <BlockIcon look={usesCloud ? WITH_KEYS : LOOKS.function} />
        <span className={`${styles['name']} ellipsis`} title={`${name}(${ports})`}>
          {name}
        </span>
        <span className="visually-hidden">
          {ports}
          {usesCloud && ', uses keys of the store'}
        </span>
        {state !== undefined && (
          <span className={styles['state']} data-problem={hasProblem}>
            {state}
          </span>
        )}
      </Row>
      <span className={styles['add']}>
        <IconButton
          label={`Add ${name} to the canvas`}
          data-testid={`library-add-${name}`}
          onPress={add}
        >
          <Plus size={16} aria-hidden />
        </IconButton>
      </span>
    </li>
  );
}

export const FunctionItem = memo(FunctionItemView);
