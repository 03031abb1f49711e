/** The bar that opens under the pointer: what is presented, the presenter's tools, and how many are here. */
import { ChevronLeft, ChevronRight, Keyboard, NotebookText, X } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { isInClass, useClass } from '../../../base/class/class-store.ts';
import { StormGlass } from '../../../base/ui/StormGlass.tsx';

const TOOLS = [
  ['ArrowLeft', 'Back (←)', ChevronLeft],
  ['ArrowRight', 'Next (→)', ChevronRight],
  ['n', 'Notes (N)', NotebookText],
  ['?', 'Keys (?)', Keyboard],
  ['Escape', 'Leave (Esc)', X],
] as const;

interface HeaderProps {
  readonly onPress: (key: string) => void;
  readonly children: ReactNode;
}

export function Header({ onPress, children }: HeaderProps) {
  const here = useClass((state) => (isInClass(state) ? state.people?.here : undefined));
  // A pointer that rests where it pressed Present would cover the headline, so only movement opens the bar.
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const close = () => setOpen(false);
    addEventListener('keydown', close);
    return () => removeEventListener('keydown', close);
  }, []);
  return (
    <header
      data-floating
      data-open={isOpen || undefined}
      onPointerMove={({ movementX, movementY }) => (movementX || movementY) && setOpen(true)}
      onPointerLeave={() => setOpen(false)}
    >
      <StormGlass size={32} />
      {children}
      <nav aria-label="Presenting">
        {TOOLS.map(([key, label, Icon]) => (
          <button
            key={key}
            type="button"
            title={label}
            aria-label={label}
            // A click takes no focus, so that Space still means "next".
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => onPress(key)}
          >
            <Icon size="1.1em" aria-hidden />
          </button>
        ))}
      </nav>
      {here !== undefined && (
        <span>
          <b>{here}</b> here
        </span>
      )}
    </header>
  );
}
