/**
 * The dialog that lists the keyboard shortcuts, generated from the command table.
 */
import { Button } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';
import { printShortcut } from '../ui/print-shortcut.ts';
import { commandIds, commands, type CommandScope, offeredCommands } from '../ui/commands.ts';
import styles from './KeysDialog.module.css';

const isStepping = (): boolean =>
  offeredCommands().has('next-step') || offeredCommands().has('lab-play');

function KeyList({ title, scope }: { readonly title: string; readonly scope: CommandScope }) {
  const ids = commandIds.filter(
    (id) => commands[id].scope === scope && (!isStepping() || offeredCommands().has(id)),
  );
  if (ids.length === 0) return null;
  return (
    <section>
      <h3 className={styles['scope']}>{title}</h3>
      <dl className={styles['keys']}>
        {ids.map((id) => (
          <div key={id} className={styles['row']}>
            <dt>{commands[id].title}</dt>
            <dd>
              <kbd>{printShortcut(commands[id].keys[0])}</kbd>
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** Pointer gestures that no visible control hints at. */
const pointer: readonly (readonly [string, string])[] = [
  ['Pan', 'Space or right button + drag'],
  ['Zoom', 'Wheel'],
  ['Select several', 'Drag, or Shift + click'],
  ['Add a function', 'Double click'],
  ['Add, connected', 'Drag a port into the void'],
  ['Move a connection', 'Drag its end'],
  ['Rename', 'Double click on a name'],
];

function PointerList() {
  return (
    <section>
      <h3 className={styles['scope']}>With the pointer, on the canvas</h3>
      <dl className={styles['keys']}>
        {pointer.map(([title, gesture]) => (
          <div key={title} className={styles['row']}>
            <dt>{title}</dt>
            <dd className={styles['gesture']}>{gesture}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

export function KeysDialog({
  isOpen,
  onClose,
}: {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}) {
  return (
    <Dialog
      title="Keys and gestures"
      isWide
      isOpen={isOpen}
      onClose={onClose}
      actions={<Button onPress={onClose}>Close</Button>}
    >
      <div className={styles['columns']}>
        <KeyList title="Everywhere" scope="everywhere" />
        {isStepping() ? (
          <>
            <KeyList title="In the Lab" scope="lab" />
            <KeyList title="In Step and the Lab" scope="step" />
          </>
        ) : (
          <>
            <KeyList title="On the canvas" scope="canvas" />
            <PointerList />
          </>
        )}
      </div>
    </Dialog>
  );
}
