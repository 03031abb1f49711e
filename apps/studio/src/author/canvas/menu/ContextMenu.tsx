/** The context menu of the canvas. It loads when it first opens. */
import { useReactFlow } from '@xyflow/react';
import { Fragment, type RefObject, useEffect, useRef } from 'react';
import { Menu, MenuItem, Popover, Separator } from 'react-aria-components';
import { flushSync } from 'react-dom';
import { useBackend } from '../../../base/backend/backend.ts';
import menuStyles from '../../../base/ui/Menu.module.css';
import { Shortcut } from '../../../base/ui/Shortcut.tsx';
import { type Interaction, stopInteraction } from '../interaction-store.ts';
import { menuOf } from './menu-items.ts';
import styles from './ContextMenu.module.css';

interface ContextMenuProps {
  readonly region: RefObject<HTMLElement | null>;
  readonly menu: Extract<Interaction, { kind: 'menu' }>;
}

/** Windows opens the browser's menu on release, when this one already lies under the pointer. */
function useSecondButton(): void {
  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal };
    document.addEventListener('contextmenu', (event) => event.preventDefault(), options);
    document.addEventListener(
      'pointerdown',
      ({ button }) => {
        if (button === 2) stopInteraction();
      },
      options,
    );
    return () => listening.abort();
  }, []);
}

export function ContextMenu({ region, menu: { at, note } }: ContextMenuProps) {
  const backend = useBackend();
  const { screenToFlowPosition } = useReactFlow();
  const point = useRef<HTMLSpanElement>(null);
  useSecondButton();
  const corner = region.current?.getBoundingClientRect() ?? new DOMRect();
  // A selected node may be out of view.
  const anchor = {
    x: Math.min(corner.width, Math.max(0, at.x - corner.x)),
    y: Math.min(corner.height, Math.max(0, at.y - corner.y)),
  };
  const { label, groups } = menuOf(backend, { at, anchor, place: screenToFlowPosition(at) }, note);
  return (
    <>
      <span ref={point} className={styles['point']} style={{ left: anchor.x, top: anchor.y }} />
      <Popover
        key={label}
        isOpen
        onOpenChange={stopInteraction}
        triggerRef={point}
        placement="right top"
        offset={2}
        aria-label={label}
        className={`${menuStyles['popover'] ?? ''} ${styles['popover'] ?? ''}`}
      >
        <Menu
          aria-label={label}
          autoFocus="first"
          shouldFocusWrap
          className={menuStyles['menu'] ?? ''}
        >
          {groups.map((items, group) => (
            <Fragment key={items[0]?.title}>
              {group > 0 && <Separator className={styles['line'] ?? ''} />}
              {items.map(({ title, keys, run }, item) => (
                <MenuItem
                  key={`${group} ${item}`}
                  textValue={title}
                  className={menuStyles['item'] ?? ''}
                  onAction={() => {
                    // The menu must have let go of the focus before an action moves it.
                    flushSync(stopInteraction);
                    run();
                  }}
                >
                  <span className={`ellipsis ${menuStyles['title'] ?? ''}`} title={title}>
                    {title}
                  </span>
                  {keys !== undefined && <Shortcut keys={keys} />}
                </MenuItem>
              ))}
            </Fragment>
          ))}
        </Menu>
      </Popover>
    </>
  );
}
