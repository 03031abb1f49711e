/**
 * The studio's button for the pages that phones load. It needs no library, grows with the text, and is
 * 44 px high under a finger.
 */
import type { ComponentProps, MouseEvent } from 'react';
import { pressOnce } from './press-once.ts';
import styles from './Button.module.css';

type Variant = 'primary' | 'outline' | 'plain';

/** The props that make a link, or another element, look like this button. */
export const buttonLook = (variant: Variant = 'outline') => ({
  className: `${styles['button']} ${styles['touch']}`,
  'data-variant': variant,
});

interface TouchButtonProps extends Omit<ComponentProps<'button'>, 'className' | 'onClick'> {
  readonly variant?: Variant;
  /** If it returns a promise, a double click acts once. */
  readonly onClick?: ((event: MouseEvent<HTMLButtonElement>) => unknown) | undefined;
}

export function TouchButton({ variant, onClick, ...rest }: TouchButtonProps) {
  return (
    <button
      type="button"
      onClick={(event) => void pressOnce(() => onClick?.(event))}
      {...rest}
      {...buttonLook(variant)}
    />
  );
}
