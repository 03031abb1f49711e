/**
 * Text and icon buttons. A screen has at most one `primary` button.
 */
import type { TokenRole } from '@stormglass/contract';
import { type ReactNode, useState } from 'react';
import {
  Button as AriaButton,
  type ButtonProps as AriaButtonProps,
  type PressEvent,
} from 'react-aria-components';
import { pressOnce } from './press-once.ts';
import { useRoleProps } from './token-role.ts';
import { Tooltip } from './Tooltip.tsx';
import styles from './Button.module.css';

interface Pressable {
  /** If it returns a promise, the button is pending until that has settled, so a double click acts once. */
  readonly onPress?: ((event: PressEvent) => unknown) | undefined;
}

function usePress({ onPress, isPending = false }: Pressable & { readonly isPending?: boolean }) {
  const [isWorking, setWorking] = useState(false);
  return {
    isPending: isPending || isWorking,
    onPress(event: PressEvent) {
      const work = pressOnce(() => onPress?.(event));
      if (!(work instanceof Promise)) return;
      setWorking(true);
      void work.finally(() => setWorking(false));
    },
  };
}

interface ButtonProps
  extends Omit<AriaButtonProps, 'className' | 'style' | 'children' | 'onPress'>, Pressable {
  readonly variant?: 'primary' | 'outline' | 'plain' | 'danger' | 'link' | undefined;
  /** The lowest role of a named token that may press it. */
  readonly needs?: TokenRole | 'owner' | undefined;
  readonly size?: 'small' | 'medium' | 'large' | undefined;
  readonly children: ReactNode;
  readonly 'data-testid'?: string | undefined;
}

export function Button({ variant = 'outline', size = 'medium', needs, ...rest }: ButtonProps) {
  return (
    <AriaButton
      {...rest}
      {...usePress(rest)}
      {...useRoleProps(needs)}
      className={styles['button'] ?? ''}
      data-variant={variant}
      data-size={size}
    />
  );
}

interface IconButtonProps
  extends Omit<AriaButtonProps, 'className' | 'style' | 'children' | 'onPress'>, Pressable {
  /** The accessible name, also shown on hover and focus. */
  readonly label: string;
  /** The lowest role of a named token that may press it. */
  readonly needs?: TokenRole | 'owner' | undefined;
  /** The keyboard shortcut shown in the tooltip, in tinykeys notation. */
  readonly shortcut?: string | undefined;
  readonly children: ReactNode;
  readonly 'data-testid'?: string | undefined;
}

export function IconButton({ label, shortcut, needs, ...rest }: IconButtonProps) {
  return (
    <Tooltip text={label} shortcut={shortcut}>
      <AriaButton
        {...rest}
        {...usePress(rest)}
        {...useRoleProps(needs)}
        aria-label={label}
        className={styles['icon'] ?? ''}
      />
    </Tooltip>
  );
}
