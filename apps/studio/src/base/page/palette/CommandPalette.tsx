/**
 * The command palette: finds commands, nodes, functions, DAGs, levels, runs and keys by name.
 */
import { Search } from 'lucide-react';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { Dialog, Modal, ModalOverlay } from 'react-aria-components';
import { Shortcut } from '../../ui/Shortcut.tsx';
import { MarkWords } from '../MarkWords.tsx';
import { matchEntries, type PaletteEntry, type ScreenEntries } from './palette-entries.ts';
import { usePaletteEntries } from './use-palette-entries.ts';
import { useFoundEntries } from './use-found-entries.ts';
import styles from './CommandPalette.module.css';

interface CommandPaletteProps {
  readonly entries: ScreenEntries | undefined;
  readonly onClose: () => void;
}

/** Waits until the dialog has restored the focus, so that the command can move it. */
function afterClose(run: () => void): void {
  requestAnimationFrame(() => requestAnimationFrame(run));
}

function Options({
  options,
  active,
  onPoint,
  onChoose,
}: {
  readonly options: readonly PaletteEntry[];
  readonly active: number;
  readonly onPoint: (index: number) => void;
  readonly onChoose: (entry: PaletteEntry) => void;
}) {
  const activeOption = useRef<HTMLDivElement>(null);
  useEffect(() => {
    activeOption.current?.scrollIntoView({ block: 'nearest' });
  }, [active, options]);
  return (
    <div id="palette-list" role="listbox" aria-label="Commands" className={styles['list']}>
      {options.map((entry, index) => (
        <div
          key={entry.id ?? `${entry.kind} ${entry.title}`}
          ref={index === active ? activeOption : null}
          id={`palette-${index}`}
          role="option"
          tabIndex={-1}
          aria-selected={index === active}
          className={styles['option']}
          data-testid="palette-option"
          onPointerMove={() => onPoint(index)}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => onChoose(entry)}
        >
          <span className={styles['title']}>{entry.title}</span>
          {entry.marks?.[0] && (
            <span className={styles['marks']}>
              <MarkWords words={entry.marks} />
            </span>
          )}
          {entry.keys === undefined ? (
            <span className={styles['kind']}>{entry.kind}</span>
          ) : (
            <Shortcut keys={entry.keys} />
          )}
        </div>
      ))}
    </div>
  );
}

function PaletteBody({ entries, onClose }: CommandPaletteProps) {
  const [text, setText] = useState('');
  const [active, setActive] = useState(0);
  const found = useFoundEntries(text.trim());
  const options = [...matchEntries(usePaletteEntries(entries), text), ...(found ?? [])];
  const choose = (entry: PaletteEntry | undefined) => {
    if (entry === undefined) return;
    onClose();
    afterClose(entry.run);
  };
  function onKeyDown(event: KeyboardEvent) {
    const last = options.length - 1;
    if (event.key === 'ArrowDown') setActive(active === last ? 0 : active + 1);
    else if (event.key === 'ArrowUp') setActive(active === 0 ? last : active - 1);
    else if (event.key === 'Enter') choose(options[active]);
    else return;
    event.preventDefault();
  }
  return (
    <>
      <div className={styles['search']}>
        <Search size={16} aria-hidden />
        <input
          ref={(input) => input?.focus()}
          className={styles['input']}
          data-testid="palette-input"
          role="combobox"
          aria-expanded
          aria-controls="palette-list"
          aria-activedescendant={options.length === 0 ? undefined : `palette-${active}`}
          aria-label="Find a command"
          placeholder="A command, a DAG, a key, or a run’s id, input or result"
          spellCheck={false}
          value={text}
          onChange={(event) => {
            setText(event.target.value);
            setActive(0);
          }}
          onKeyDown={onKeyDown}
        />
      </div>
      <Options options={options} active={active} onPoint={setActive} onChoose={choose} />
      {options.length === 0 && (
        <p role="status" className={styles['nothing']}>
          {found === undefined ? 'Searching runs and keys…' : `Nothing is called “${text.trim()}”.`}
        </p>
      )}
    </>
  );
}

export function CommandPalette(props: CommandPaletteProps) {
  return (
    <ModalOverlay
      isOpen
      isDismissable
      className={styles['scrim'] ?? ''}
      onOpenChange={(open) => {
        if (!open) props.onClose();
      }}
    >
      <Modal className={styles['window'] ?? ''}>
        <Dialog aria-label="Commands" className={styles['dialog'] ?? ''}>
          <PaletteBody {...props} />
        </Dialog>
      </Modal>
    </ModalOverlay>
  );
}
