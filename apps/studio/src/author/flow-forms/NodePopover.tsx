/** A popover below a node. It leaves the canvas and the inspector usable. */
import type { NodeId } from '@stormglass/core';
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { Dialog, Popover } from 'react-aria-components';
import { nodeElement } from '../canvas/focus-node.ts';
import { stopInteraction } from '../canvas/interaction-store.ts';
import styles from './Forms.module.css';

interface NodePopoverProps {
  readonly node: NodeId;
  readonly label: string;
  /** Called before it closes for a press elsewhere. Esc does not call it. */
  readonly onLeave?: () => void;
  readonly children: ReactNode;
}

const never = () => false;

export function NodePopover({ node, label, onLeave, children }: NodePopoverProps) {
  const [anchor] = useState(() => ({ current: nodeElement(node) }));
  const box = useRef<HTMLElement>(null);
  const leave = useEffectEvent(({ target }: Event) => {
    if (target instanceof Node && box.current?.contains(target) === true) return;
    onLeave?.();
    stopInteraction();
  });
  useEffect(() => {
    window.addEventListener('pointerdown', leave, true);
    return () => window.removeEventListener('pointerdown', leave, true);
  }, []);
  return (
    <Popover
      ref={box}
      isOpen
      isNonModal
      triggerRef={anchor}
      offset={12}
      className={`nokey ${styles['popover'] ?? ''}`}
      shouldCloseOnInteractOutside={never}
      onOpenChange={stopInteraction}
    >
      <Dialog aria-label={label} className={styles['dialog'] ?? ''}>
        {children}
      </Dialog>
    </Popover>
  );
}
