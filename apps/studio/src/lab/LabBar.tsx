/** The Lab's top bar: the way back to Edit and Step, the three modes, and the link. */
import { memo } from 'react';
import { Button } from 'react-aria-components';
import { useStore } from 'zustand';
import { TopBar } from '../page/TopBar.tsx';
import { commands, useCommandKeys } from '../ui/commands.ts';
import { Tooltip } from '../ui/Tooltip.tsx';
import { keepFocus } from './keep-focus.ts';
import { changeView, type LabMode, labStore, type OpenLab } from './lab-store.ts';
import { OpenFile } from './link/OpenFile.tsx';
import { ShareButtons } from './link/ShareButtons.tsx';
import badgeStyles from '../page/ConnectionBadge.module.css';
import styles from './Lab.module.css';

const modes = [
  ['play', 'Play'],
  ['compare', 'Compare'],
  ['search', 'Search'],
] as const;

function Modes({ current }: { readonly current: LabMode }) {
  useCommandKeys({
    'lab-play': () => changeView({ mode: 'play' }),
    'lab-compare': () => changeView({ mode: 'compare' }),
    'lab-search': () => changeView({ mode: 'search' }),
  });
  return (
    <div role="group" aria-label="Mode" onMouseDownCapture={keepFocus} className={styles['modes']}>
      {modes.map(([mode, title]) => (
        <Tooltip
          key={mode}
          text={commands[`lab-${mode}`].title}
          shortcut={commands[`lab-${mode}`].keys[0]}
        >
          <Button
            preventFocusOnPress
            aria-pressed={mode === current}
            onPress={() => changeView({ mode })}
          >
            {title}
          </Button>
        </Tooltip>
      ))}
    </div>
  );
}

function Share() {
  const experiment = useStore(labStore, ({ open }) => open?.experiment);
  return experiment && <ShareButtons experiment={experiment} />;
}

interface LabBarProps {
  readonly title: string;
  /** Absent until an experiment may run. */
  readonly mode: LabMode | undefined;
  readonly origin: OpenLab['origin'] | undefined;
}

function LabBarView({ title, mode, origin }: LabBarProps) {
  const isFromStudio = (origin?.editHref ?? origin?.stepHref) !== undefined;
  const places = [
    { title: 'Edit', href: origin?.editHref, hint: 'This Lab was not opened from a DAG' },
    { title: 'Step', href: origin?.stepHref, hint: 'This Lab was not opened from a run' },
    { title: 'Lab', href: undefined, isCurrent: true },
  ];
  return (
    <TopBar
      title={title}
      places={
        origin === undefined ? [] : isFromStudio ? places : [{ title: 'Examples', href: '/lab' }]
      }
      note={mode !== undefined && <Modes current={mode} />}
      badge={
        <span className={badgeStyles['badge']} title="in this page, no server">
          <span className={badgeStyles['lamp']} />
          <span className={styles['badgeText']}>in this page, no server</span>
        </span>
      }
    >
      <Share />
      <OpenFile isLabelShown={origin === undefined} />
    </TopBar>
  );
}

export const LabBar = memo(LabBarView);
