/** The studio's select for the pages that phones load. It needs no library: a phone has its own list. */
import { ChevronDown } from 'lucide-react';
import type { ComponentProps, KeyboardEvent } from 'react';
import styles from './Select.module.css';

/** Keys in the open list are not the page's shortcuts. */
function keepInList(event: KeyboardEvent): void {
  if (event.target !== event.currentTarget) event.stopPropagation();
}

export function TouchSelect(props: Omit<ComponentProps<'select'>, 'className'>) {
  return (
    <span className={styles['touch']}>
      <select {...props} className={styles['button']} onKeyDown={keepInList} />
      <ChevronDown size={14} aria-hidden />
    </span>
  );
}
