/**
 * A searchable picker. Unlike a select, its closed button leaves arrow and letter keys to Step.
 */
import { containing } from '@stormglass/core';
import { Check, ChevronDown } from 'lucide-react';
import { useState } from 'react';
import {
  Autocomplete,
  Dialog,
  DialogTrigger,
  Input,
  Menu,
  MenuItem,
  Popover,
  TextField,
} from 'react-aria-components';
import { Button } from '../../base/ui/Button.tsx';
import selectStyles from '../../base/ui/Select.module.css';
import styles from './MovesBar.module.css';

const LISTED_MAX = 50;
const WITHOUT_SEARCH_MAX = 5;

interface PickerProps {
  readonly label: string;
  /** It appears in a sentence. */
  readonly isLink?: boolean;
  readonly choices: readonly string[];
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly isOpen: boolean;
  readonly onOpenChange: (isOpen: boolean) => void;
}

export function Picker(props: PickerProps) {
  const { label, value, isOpen, onOpenChange } = props;
  return (
    <DialogTrigger isOpen={isOpen} onOpenChange={onOpenChange}>
      <Button
        {...(props.isLink ? { variant: 'link' } : { size: 'small' })}
        aria-label={`${label}: ${value}`}
      >
        <span className={styles['picked']} title={value}>
          {value}
        </span>
        <ChevronDown size={14} aria-hidden />
      </Button>
      <Popover
        offset={4}
        placement={props.isLink ? 'bottom start' : 'top end'}
        className={selectStyles['popover'] ?? ''}
      >
        <Dialog aria-label={label} className={styles['picker'] ?? ''}>
          <Choices {...props} />
        </Dialog>
      </Popover>
    </DialogTrigger>
  );
}

function Choices({ label, choices, value, onChange, onOpenChange }: PickerProps) {
  const [text, setText] = useState('');
  const found = choices.filter(containing(text));
  const hasSearch = choices.length > WITHOUT_SEARCH_MAX;
  const menu = (
    <Menu
      aria-label={label}
      autoFocus={!hasSearch}
      renderEmptyState={() => 'Nothing matches.'}
      onAction={(id) => {
        onChange(String(id));
        onOpenChange(false);
      }}
    >
      {found.slice(0, LISTED_MAX).map((choice) => (
        <MenuItem key={choice} id={choice} textValue={choice}>
          <Check size={14} aria-hidden opacity={Number(choice === value)} />
          {choice}
        </MenuItem>
      ))}
    </Menu>
  );
  if (!hasSearch) return menu;
  return (
    <Autocomplete inputValue={text} onInputChange={setText}>
      <TextField aria-label="Find" autoFocus>
        <Input placeholder={`Find among ${choices.length}`} />
      </TextField>
      {menu}
    </Autocomplete>
  );
}
