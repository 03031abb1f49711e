/**
 * The controls over the top of the canvas: the toggles of the side panels, and the band of the shown run.
 */
import { PanelLeftOpen, PanelRightClose, PanelRightOpen } from 'lucide-react';
import { IconButton } from '../ui/Button.tsx';
import { BehindLink } from './BehindLink.tsx';
import { ProvenanceBand } from '../run/result/ProvenanceBand.tsx';
import { commands } from '../ui/commands.ts';
import styles from './CanvasHead.module.css';

interface SidePanel {
  readonly isOpen: boolean;
  readonly toggle: () => void;
}

interface CanvasHeadProps {
  readonly library: SidePanel;
  readonly inspector: SidePanel;
}

export function CanvasHead({ library, inspector }: CanvasHeadProps) {
  const InspectorIcon = inspector.isOpen ? PanelRightClose : PanelRightOpen;
  return (
    <div className={styles['head']}>
      {library.isOpen ? null : (
        <span className={styles['tool']}>
          <IconButton
            label="Show the library"
            shortcut={commands['toggle-library'].keys[0]}
            data-testid="show-library"
            onPress={library.toggle}
          >
            <PanelLeftOpen size={16} aria-hidden />
          </IconButton>
        </span>
      )}
      <ProvenanceBand />
      <BehindLink />
      <span className={styles['tool']}>
        <IconButton
          label={inspector.isOpen ? 'Hide the inspector' : 'Show the inspector'}
          shortcut={commands['toggle-inspector'].keys[0]}
          aria-expanded={inspector.isOpen}
          onPress={inspector.toggle}
        >
          <InspectorIcon size={16} aria-hidden />
        </IconButton>
      </span>
    </div>
  );
}
