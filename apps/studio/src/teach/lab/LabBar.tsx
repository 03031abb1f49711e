/** The Lab's top bar: the three modes, the way back to where the experiment came from, and its link. */
import { memo, use } from 'react';
import { Button } from 'react-aria-components';
import { useStore } from 'zustand';
import { BackendContext } from '../../base/backend/backend.ts';
import { BackLink, TopBar } from '../../base/page/TopBar.tsx';
import { barTabs } from '../../base/bar/Bar.tsx';
import { commands, useCommandKeys } from '../../base/ui/commands.ts';
import { Tooltip } from '../../base/ui/Tooltip.tsx';
import { keepFocus } from './keep-focus.ts';
import { changeView, type LabMode, labStore, type OpenLab } from './lab-store.ts';
import { OpenFile } from './link/OpenFile.tsx';
import { ShareButtons } from './link/ShareButtons.tsx';
import badgeStyles from '../../base/page/ConnectionBadge.module.css';

const modes = [
  ['play', 'Play'],
  ['compare', 'Compare'],
  ['search', 'Search'],
  ['races', 'Races'],
  ['concurrent', 'Concurrent'],
] as const;

/** A replay comes from its run's page. */
const waysBack = (origin: OpenLab['origin'] | undefined) =>
  [
    ['lessonHref', 'the lesson'],
    ['editHref', origin?.stepHref === undefined ? 'Edit' : 'the run'],
    ['stepHref', 'Step'],
  ] as const;

function Modes({ current }: { readonly current: LabMode }) {
  useCommandKeys({
    'lab-play': () => changeView({ mode: 'play' }),
    'lab-compare': () => changeView({ mode: 'compare' }),
    'lab-search': () => changeView({ mode: 'search' }),
    'lab-races': () => changeView({ mode: 'races' }),
    'lab-concurrent': () => changeView({ mode: 'concurrent' }),
  });
  return (
    <div role="group" aria-label="Mode" onMouseDownCapture={keepFocus} className={barTabs}>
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
  /** Absent on the start page. */
  readonly title: string | undefined;
  /** Absent until an experiment may run. */
  readonly mode: LabMode | undefined;
  readonly origin: OpenLab['origin'] | undefined;
}

function LabBarView({ title, mode, origin }: LabBarProps) {
  const hasServer = use(BackendContext) !== undefined;
  return (
    <TopBar
      section="Lab"
      title={title}
      tabs={mode !== undefined && <Modes current={mode} />}
      badge={
        <span className={badgeStyles['badge']} title="in this page, no server">
          <span className={badgeStyles['lamp']} />
          <span className={badgeStyles['optional']}>in this page, no server</span>
        </span>
      }
    >
      {hasServer &&
        waysBack(origin).map(
          ([field, words]) =>
            origin?.[field] !== undefined && (
              <BackLink key={field} href={origin[field]} to={words} />
            ),
        )}
      {title === undefined && <h1 className="visually-hidden">Lab</h1>}
      <Share />
      <OpenFile isLabelShown={origin === undefined} />
    </TopBar>
  );
}

export const LabBar = memo(LabBarView);
