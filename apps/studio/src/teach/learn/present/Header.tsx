/** The projector's first line: what is presented, the presenter's tools, and how many are here. */
import { ChevronLeft, ChevronRight, Keyboard, NotebookText, X } from 'lucide-react';
import type { ReactNode } from 'react';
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
  /** The tools show only under the pointer. */
  readonly isQuiet: boolean;
  readonly isSimulation?: boolean;
  readonly onPress: (key: string) => void;
  readonly children: ReactNode;
}

export function Header({ isQuiet, isSimulation, onPress, children }: HeaderProps) {
  const here = useClass((state) => (isInClass(state) ? state.people?.here : undefined));
  return (
    <header>
      <StormGlass size={32} />
      {children}
      <nav aria-label="Presenting" data-quiet={isQuiet}>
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
      {isSimulation && <small>Simulation</small>}
      {here !== undefined && (
        <span>
          <b>{here}</b> here
        </span>
      )}
    </header>
  );
}
