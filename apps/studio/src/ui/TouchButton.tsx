/** A button of at least 44 px for the pages that phones load. It needs no library and grows with the text. */
import type { ComponentProps } from 'react';
import styles from './TouchButton.module.css';

interface TouchButtonProps extends Omit<ComponentProps<'button'>, 'className'> {
  readonly variant?: 'primary' | 'outline' | 'plain';
}

export function TouchButton({ variant = 'outline', ...rest }: TouchButtonProps) {
  return <button type="button" {...rest} className={styles['button']} data-variant={variant} />;
}
