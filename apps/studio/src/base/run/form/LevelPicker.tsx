/**
 * The choice of a consistency level: a matrix of what each level promises, because the levels are
 * not a ladder.
 */
import { type ConsistencyLevel, DEFAULT_LEVEL } from '@stormglass/core';
import { Check, ChevronDown, CircleDashed, Minus } from 'lucide-react';
import { useState } from 'react';
import {
  Button,
  Label,
  ListBox,
  ListBoxItem,
  Popover,
  Select,
  SelectValue,
} from 'react-aria-components';
import {
  isConsistencyLevel,
  levelQuestions,
  levels,
  levelWords,
  putRule,
} from '../../text/levels.ts';
import styles from './LevelPicker.module.css';

interface LevelPickerProps {
  readonly value: ConsistencyLevel;
  readonly isInBar?: boolean | undefined;
  readonly onChange: (level: ConsistencyLevel) => void;
}

const answerWords = { yes: 'yes', part: 'within one key or cache', no: 'no' } as const;
const answerIcons = { yes: Check, part: CircleDashed, no: Minus } as const;

/** The fastest, one that keeps concurrent writes, and the default. */
const FIRST_LEVELS: ReadonlySet<ConsistencyLevel> = new Set(['lww', 'causal', 'serializable']);
const MORE = 'more';

export function LevelPicker({ value, isInBar, onChange }: LevelPickerProps) {
  const [isOpen, setOpen] = useState(false);
  const [isUnfolded, setUnfolded] = useState(false);
  const isWhole = isUnfolded || isInBar !== true;
  const shown = levels.filter(({ level }) => isWhole || level === value || FIRST_LEVELS.has(level));
  const folded = levels.filter((entry) => !shown.includes(entry));
  return (
    <Select
      className={styles['select'] ?? ''}
      value={value}
      isOpen={isOpen}
      onOpenChange={setOpen}
      shouldCloseOnSelect={false}
      onChange={(key) => {
        if (key === MORE) setUnfolded(true);
        if (isConsistencyLevel(key)) onChange(key);
      }}
    >
      <Label className="visually-hidden">Consistency level</Label>
      <Button
        className={styles['button'] ?? ''}
        data-testid="level"
        data-level={value}
        data-in-bar={isInBar}
      >
        <SelectValue className={styles['value'] ?? ''}>
          {() => (
            <>
              <span className={styles['words']}>{levelWords(value)}</span>
              {levelWords(value).toLowerCase() !== value && (
                <span className={styles['short']}>{value}</span>
              )}
            </>
          )}
        </SelectValue>
        <ChevronDown size={14} aria-hidden />
      </Button>
      <Popover offset={4} placement="bottom end" className={styles['popover'] ?? ''}>
        <div aria-hidden className={styles['head']}>
          <span>What a run promises</span>
          {levelQuestions.map((question) => (
            <span key={question} className={styles['question']}>
              {question}
            </span>
          ))}
        </div>
        <ListBox className={styles['list'] ?? ''}>
          {shown.map((entry) => (
            <ListBoxItem
              key={entry.level}
              id={entry.level}
              onPress={() => setOpen(false)}
              textValue={entry.words}
              className={styles['item'] ?? ''}
              data-testid={`level-${entry.level}`}
            >
              <span className={styles['name']}>
                {entry.words} <span className={styles['short']}>{entry.level}</span>{' '}
                {entry.level === DEFAULT_LEVEL && (
                  <span className={styles['default']}>Default</span>
                )}
              </span>
              <span className={styles['sentence']}>
                {entry.sentence}
                <span className="visually-hidden">
                  {levelQuestions.map(
                    (question, index) =>
                      ` ${question}: ${answerWords[entry.answers[index] ?? 'no']}.`,
                  )}
                </span>
              </span>
              {entry.answers.map((answer, index) => {
                const Icon = answerIcons[answer];
                return (
                  <span
                    key={levelQuestions[index]}
                    aria-hidden
                    className={styles['answer']}
                    data-answer={answer}
                    style={{ gridColumn: index + 2 }}
                    title={answerWords[answer]}
                  >
                    <Icon size={14} />
                  </span>
                );
              })}
            </ListBoxItem>
          ))}
          {folded.length > 0 && (
            <ListBoxItem
              id={MORE}
              textValue="More levels"
              className={styles['item'] ?? ''}
              data-testid="more-levels"
            >
              <span className={styles['name']}>{folded.length} more levels…</span>
              <span className={styles['sentence']}>
                {folded.map(({ words }) => words).join(', ')}
              </span>
            </ListBoxItem>
          )}
        </ListBox>
        {isWhole && <p className={styles['rule']}>{putRule}</p>}
      </Popover>
    </Select>
  );
}
