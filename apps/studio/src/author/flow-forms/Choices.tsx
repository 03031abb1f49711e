/** A short list in a popover. Arrows, Enter and the first letter choose. */
import { Menu, MenuItem, Text } from 'react-aria-components';
import styles from './Forms.module.css';

export interface Choice {
  readonly title: string;
  readonly hint?: string | undefined;
  readonly choose: () => void;
}

export function Choices({
  label,
  choices,
}: {
  readonly label: string;
  readonly choices: readonly Choice[];
}) {
  return (
    <Menu
      aria-label={label}
      autoFocus="first"
      shouldFocusWrap
      escapeKeyBehavior="none"
      className={styles['choices'] ?? ''}
    >
      {choices.map(({ title, hint, choose }) => (
        <MenuItem
          key={title}
          id={title}
          textValue={title}
          className={styles['choice'] ?? ''}
          onAction={choose}
        >
          <Text slot="label">{title}</Text>
          {hint !== undefined && (
            <Text slot="description" className={styles['quiet'] ?? ''}>
              {hint}
            </Text>
          )}
        </MenuItem>
      ))}
    </Menu>
  );
}
