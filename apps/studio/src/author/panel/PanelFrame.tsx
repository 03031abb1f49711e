/** The card that holds a panel, and its head. The editor and a run's page share both. */
import { Code, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Look } from '../../base/blocks/looks.ts';
import { BlockIcon } from '../../base/blocks/Sentence.tsx';
import { clearSelection } from '../../base/document/selection-store.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import styles from './Panel.module.css';

interface PanelHeadProps {
  readonly look: Look;
  readonly title: ReactNode;
  /** Stands after the title, in the type of code. */
  readonly name?: ReactNode;
  readonly onClose?: () => void;
  /** The buttons before *Close*. */
  readonly children?: ReactNode;
}

export function PanelHead({
  look,
  title,
  name,
  onClose = clearSelection,
  children,
}: PanelHeadProps) {
  return (
    <div className={styles['head']}>
      <BlockIcon look={look} />
      <div className={styles['names']}>
        <h2>{title}</h2>
        {name !== undefined && <code>{name}</code>}
      </div>
      {children}
      <IconButton label="Close" onPress={onClose}>
        <X size={16} aria-hidden />
      </IconButton>
    </div>
  );
}

interface CodeButtonProps {
  /** Absent if the code opens elsewhere. */
  readonly isOn?: boolean | undefined;
  readonly onPress: () => void;
}

export const CodeButton = ({ isOn, onPress }: CodeButtonProps) => (
  <Button
    variant="plain"
    data-testid={isOn === undefined ? 'open-workbench' : 'show-code'}
    {...(isOn !== undefined && { 'aria-pressed': isOn })}
    onPress={onPress}
  >
    <Code size={15} aria-hidden />
    Code
  </Button>
);
