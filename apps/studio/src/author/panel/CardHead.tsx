/** The head of a card's panel in the editor: its kind and name, *Code*, and its menu. */
import { Ellipsis, Workflow } from 'lucide-react';
import { memo, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { offeredCommands } from '../../base/ui/commands.ts';
import { Field } from '../../base/ui/Field.tsx';
import { Menu } from '../../base/ui/Menu.tsx';
import { openSubDag } from '../canvas/sub-dag-navigation.ts';
import { renameCard } from '../edits/actions.ts';
import { CodeButton, PanelHead } from './PanelFrame.tsx';
import { useAskedRow } from '../panel-parts/use-asked-row.ts';
import { lookOfKind } from '../../base/blocks/form-words.ts';
import styles from './Panel.module.css';

const MENU = [
  { id: 'rename', title: 'Rename' },
  { id: 'duplicate', title: 'Duplicate' },
  { id: 'widen-inspector', title: 'Wider or narrower' },
  { id: 'remove', title: 'Delete' },
] as const;

function NameField({ id, onEnd }: { readonly id: string; readonly onEnd: () => void }) {
  const backend = useBackend();
  const [text, setText] = useState(id);
  const [error, setError] = useState<string>();
  function commit() {
    const refusal = text.trim() === id ? undefined : renameCard(backend, id, text.trim());
    setError(refusal);
    if (refusal === undefined) onEnd();
  }
  return (
    <span className={styles['renaming']}>
      <Field
        label={`New name of ${id}`}
        isLabelHidden
        isMono
        autoFocus
        isSelectedAtFirst
        value={text}
        error={error}
        onChange={(typed) => {
          setText(typed);
          setError(undefined);
        }}
        onBlur={() => (error === undefined ? commit() : onEnd())}
        onKeyDown={(event) => {
          if (event.key === 'Enter') commit();
          else if (event.key === 'Escape') {
            setText(id);
            onEnd();
          }
          // Both lead back to the canvas.
          event.continuePropagation();
        }}
      />
    </span>
  );
}

interface CardMenuProps {
  readonly id: string;
  readonly onRenaming: (isRenaming: boolean) => void;
}

const CardMenu = memo(({ id, onRenaming }: CardMenuProps) => (
  <Menu
    label={`Node ${id}`}
    items={MENU}
    onChoose={(command) => {
      // With an outcome open, the canvas's commands would be about that.
      selectNode(id);
      // The menu gives the focus back to its button first.
      if (command === 'rename') setTimeout(() => onRenaming(true), 50);
      else offeredCommands().get(command)?.();
    }}
  >
    <IconButton label="Menu" data-testid="panel-menu">
      <Ellipsis size={16} aria-hidden />
    </IconButton>
  </Menu>
));

interface CardHeadProps {
  readonly card: Card;
  /** Whether the panel shows a block's source in place of its form. */
  readonly isCodeShown: boolean;
  readonly onToggleCode: () => void;
}

export function CardHead({ card, isCodeShown, onToggleCode }: CardHeadProps) {
  const { id, kind, node } = card;
  const [isRenaming, setRenaming] = useState(false);
  useAskedRow('rename', () => setRenaming(true));
  const own = isRenaming ? (
    <NameField id={id} onEnd={() => setRenaming(false)} />
  ) : (
    <button
      type="button"
      className={styles['name']}
      title={`Rename ${id}`}
      onClick={() => setRenaming(true)}
    >
      {id}
    </button>
  );
  const callee = node.function ?? node.dag;
  const isCode = kind === 'function' || kind === 'dag';
  const { dag } = node;
  const look = lookOfKind(kind, card.form);
  return (
    <PanelHead
      look={look}
      title={isCode ? own : look.title}
      name={isCode ? (callee === id ? undefined : callee) : own}
    >
      {kind === 'function' && <CodeButton onPress={() => openWorkbench('focus')} />}
      {kind === 'dag' && dag !== undefined && (
        <Button variant="plain" aria-label="Open the DAG" onPress={() => openSubDag({ dag })}>
          <Workflow size={15} aria-hidden />
          Open
        </Button>
      )}
      {!isCode && kind !== 'wait' && <CodeButton isOn={isCodeShown} onPress={onToggleCode} />}
      <CardMenu id={id} onRenaming={setRenaming} />
    </PanelHead>
  );
}
