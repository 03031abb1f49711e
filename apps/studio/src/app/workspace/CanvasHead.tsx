/**
 * The controls over the top of the canvas: the side panels' toggles, the shown run's band, the DAG's settings.
 */
import { PanelLeftOpen, PanelRightClose, PanelRightOpen, Settings } from 'lucide-react';
import { lazy, useState } from 'react';
import { useSearchParams } from 'wouter';
import { useOpenDocument } from '../../base/document/document-store.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import { ProvenanceBand } from '../../base/run/result/ProvenanceBand.tsx';
import { commands } from '../../base/ui/commands.ts';
import styles from './CanvasHead.module.css';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';

const useBehindLink = deferredModule(() => import('./BehindLink.tsx'));

const DagSettings = lazy(async () => ({
  default: (await import('./DagSettings.tsx')).DagSettings,
}));

function SettingsButton() {
  const dag = useOpenDocument((open) => open.name);
  const [query, setQuery] = useSearchParams();
  const [isOpen, setOpen] = useState(query.get('open') === 'settings');
  const close = (): void => {
    setOpen(false);
    if (query.has('open')) setQuery({}, { replace: true });
  };
  return (
    <span className={styles['tool']}>
      <IconButton label="Settings of the DAG" onPress={() => setOpen(true)}>
        <Settings size={16} aria-hidden />
      </IconButton>
      <Suspense>{isOpen && <DagSettings dag={dag} onClose={close} />}</Suspense>
    </span>
  );
}

interface SidePanel {
  readonly isOpen: boolean;
  readonly toggle: () => void;
}

interface CanvasHeadProps {
  readonly library: SidePanel;
  readonly inspector: SidePanel;
}

export function CanvasHead({ library, inspector }: CanvasHeadProps) {
  const behind = useBehindLink();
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
      {behind && <behind.BehindLink />}
      <SettingsButton />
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
