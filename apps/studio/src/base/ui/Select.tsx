/**
 * One of a few choices, each with an optional second line.
 */
import { Check, ChevronDown } from 'lucide-react';
import { memo } from 'react';
import {
  Button,
  Label,
  ListBox,
  ListBoxItem,
  Popover,
  Select as AriaSelect,
  SelectValue,
  Text,
} from 'react-aria-components';
import { isSameData } from './unchanged.ts';
import { useLatestCallback } from './use-latest-callback.ts';
import styles from './Select.module.css';

export interface Choice<T extends string> {
  readonly id: T;
  readonly label: string;
  readonly description?: string | undefined;
}

interface SelectProps<T extends string> {
  readonly label: string;
  readonly isLabelHidden?: boolean | undefined;
  readonly choices: readonly Choice<T>[];
  readonly value: T;
  /** Stands on the button in place of the choice, which the screen shows elsewhere. */
  readonly valueText?: string | undefined;
  readonly onChange: (value: T) => void;
  readonly isDisabled?: boolean | undefined;
  readonly size?: 'small' | 'medium' | undefined;
  readonly 'data-testid'?: string | undefined;
}

const DrawnSelect = memo(function DrawnSelect({
  label,
  isLabelHidden = false,
  choices,
  value,
  valueText,
  onChange,
  isDisabled = false,
  size = 'medium',
  'data-testid': testId,
}: SelectProps<string>) {
  return (
    <AriaSelect
      className={styles['select'] ?? ''}
      value={value}
      isDisabled={isDisabled}
      onChange={(key) => typeof key === 'string' && onChange(key)}
    >
      <Label className={isLabelHidden ? 'visually-hidden' : (styles['label'] ?? '')}>{label}</Label>
      <Button className={styles['button'] ?? ''} data-size={size} data-testid={testId}>
        <SelectValue className={styles['value'] ?? ''}>{valueText}</SelectValue>
        <ChevronDown size={14} aria-hidden />
      </Button>
      <Popover offset={4} className={styles['popover'] ?? ''}>
        <ListBox className={styles['list'] ?? ''} items={choices}>
          {(choice) => (
            <ListBoxItem id={choice.id} textValue={choice.label} className={styles['item'] ?? ''}>
              <Check size={14} aria-hidden className={styles['check']} />
              <Text slot="label" className={styles['name'] ?? ''} title={choice.label}>
                {choice.label}
              </Text>
              {choice.description === undefined ? null : (
                <Text slot="description" className={styles['description'] ?? ''}>
                  {choice.description}
                </Text>
              )}
            </ListBoxItem>
          )}
        </ListBox>
      </Popover>
    </AriaSelect>
  );
}, isSameData);

/** React Aria builds all choices at each render, so that happens only when their content changes. */
export function Select<T extends string>({ onChange, ...props }: SelectProps<T>) {
  const choose = useLatestCallback((key: string) => {
    const choice = props.choices.find(({ id }) => id === key);
    if (choice !== undefined) onChange(choice.id);
  });
  return <DrawnSelect {...props} onChange={choose} />;
}
