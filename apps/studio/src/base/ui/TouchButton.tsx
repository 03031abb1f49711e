/**
 * The studio's button for the pages that phones load. It needs no library, grows with the text, and is
 * 44 px high under a finger.
 */
import type { ComponentProps } from 'react';
import styles from './Button.module.css';

type Variant = 'primary' | 'outline' | 'plain';

/** The props that make a link, or another element, look like this button. */
export const buttonLook = (variant: Variant = 'outline') => ({
  className: `${styles['button']} ${styles['touch']}`,
  'data-variant': variant,
});

interface TouchButtonProps extends Omit<ComponentProps<'button'>, 'className'> {
  readonly variant?: Variant;
}

export function TouchButton({ variant, ...rest }: TouchButtonProps) {
  return <button type="button" {...rest} {...buttonLook(variant)} />;
}
