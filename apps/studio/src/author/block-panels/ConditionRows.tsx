/** The conditions of an *If*, and of a *For each*'s filter. */
import { ChevronDown, X } from 'lucide-react';
import { useState } from 'react';
import { Button as AriaButton } from 'react-aria-components';
import { EMPTY, type FormValue, isChip } from '../../base/document/form-values.ts';
import {
  COMPARISONS,
  type Condition,
  type Conditions,
  EMPTINESS_TESTS,
  type Test,
} from '../../base/document/forms.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Menu } from '../../base/ui/Menu.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { AddButton, Hint, Section } from '../panel-parts/parts.tsx';
import { type Edit, FormSlot, type How } from '../slots/FormSlot.tsx';
import { useSketch } from '../drawing/use-drawing.ts';
import { usePreview } from '../example/example-store.ts';
import type { TestedCondition } from '../../base/blocks/preview.ts';
import { readingText } from '../../base/blocks/reading-text.ts';
import { fitted, readAsLists, readAsNumbers } from './condition-edits.ts';
import styles from './BlockPanels.module.css';

export const TESTS: Readonly<Record<Test, { readonly label: string; readonly sign: string }>> = {
  is: { label: 'is', sign: 'is' },
  'is not': { label: 'is not', sign: 'is not' },
  '>': { label: 'is above', sign: '>' },
  '>=': { label: 'is at least', sign: '≥' },
  '<': { label: 'is below', sign: '<' },
  '<=': { label: 'is at most', sign: '≤' },
  contains: { label: 'contains', sign: 'contains' },
  'is empty': { label: 'is empty', sign: 'is empty' },
  'is not empty': { label: 'is not empty', sign: 'is not empty' },
};

const CHOICES = [...COMPARISONS, ...EMPTINESS_TESTS].map((id) => ({ id, label: TESTS[id].label }));

const MATCHES = [
  { id: 'all', title: 'all hold' },
  { id: 'any', title: 'any holds' },
] as const;

interface QuietChoiceProps<Id extends string> {
  readonly label: string;
  readonly items: readonly { readonly id: Id; readonly title: string; readonly hint?: string }[];
  readonly chosen: Id;
  readonly onChoose: (id: Id) => void;
}

/** A choice beside a heading. */
export function QuietChoice<Id extends string>(props: QuietChoiceProps<Id>) {
  const title = props.items.find(({ id }) => id === props.chosen)?.title;
  return (
    <Menu {...props}>
      <AriaButton aria-label={`${props.label}: ${title}`} className={styles['quietChoice'] ?? ''}>
        {title}
        <ChevronDown size={13} aria-hidden />
      </AriaButton>
    </Menu>
  );
}

/** Words such as *as a number* leave a narrow slot no room for the field's name. */
const hasReading = (side: FormValue | undefined): boolean =>
  isChip(side) && readingText(side) !== undefined;

interface ConditionRowsProps {
  readonly title: string;
  readonly value: Conditions;
  /** The last condition cannot be removed. */
  readonly needsOne: boolean;
  /** The conditions on the example's values. */
  readonly tested: readonly TestedCondition[] | undefined;
  readonly onEdit: Edit<Conditions>;
}

export function ConditionRows({
  title,
  value: { match, conditions },
  needsOne,
  tested = [],
  onEdit,
}: ConditionRowsProps) {
  const [sketch, preview] = [useSketch(), usePreview()];
  const [added, setAdded] = useState<number>();
  const change = (next: readonly Condition[], how?: How) =>
    onEdit({ match, conditions: next }, how);
  const lenient = readAsNumbers(sketch, conditions, tested);
  const asLists = readAsLists(conditions, tested);
  function add() {
    setAdded(conditions.length);
    change([...conditions, { left: EMPTY, test: 'is', right: EMPTY }]);
  }
  return (
    <Section
      title={title}
      note={
        conditions.length === 0 ? (
          'every item stays'
        ) : (
          <QuietChoice
            label="Which must hold"
            items={MATCHES}
            chosen={match}
            onChoose={(id) => onEdit({ match: id, conditions })}
          />
        )
      }
      action={<AddButton onPress={add}>Condition</AddButton>}
    >
      {conditions.map((condition, at) => {
        const [label, path] = [`Condition ${at + 1}`, ['conditions', `${at}`]];
        const edit: Edit<Condition> = (next, how) =>
          change(conditions.with(at, fitted(sketch, preview, next, condition)), how);
        const { left, test, right } = condition;
        return (
          <div
            key={at}
            className={styles['condition']}
            data-compares={right !== undefined}
            data-long={hasReading(left) || hasReading(right)}
          >
            <FormSlot
              at={[...path, 'left']}
              label={`${label}, field`}
              placeholder="A field"
              mode="value"
              isNarrow
              autoFocus={at === added}
              value={left}
              onEdit={(next, how) => edit({ ...condition, left: next }, how)}
            />
            <Select
              label={`${label}, test`}
              isLabelHidden
              choices={CHOICES}
              value={test}
              onChange={(id) =>
                edit(
                  EMPTINESS_TESTS.some((own) => own === id)
                    ? { left, test: id }
                    : { left, test: id, right: right === undefined ? EMPTY : right },
                )
              }
            />
            {right !== undefined && (
              <FormSlot
                at={[...path, 'right']}
                label={`${label}, value`}
                placeholder="A value"
                mode="value"
                isNarrow
                value={right}
                onEdit={(next, how) => edit({ ...condition, right: next }, how)}
              />
            )}
            {(conditions.length > 1 || !needsOne) && (
              <AriaButton
                aria-label={`Remove condition ${at + 1}`}
                className={styles['remove'] ?? ''}
                onPress={({ target }) => {
                  target
                    .closest('[role="group"]')
                    ?.querySelector<HTMLElement>('[aria-label^="Add:"]')
                    ?.focus();
                  change(conditions.toSpliced(at, 1));
                }}
              >
                <X size={13} aria-hidden />
              </AriaButton>
            )}
          </div>
        );
      })}
      {asLists !== undefined && (
        <Hint>
          A single value in place of the list would be searched as text.{' '}
          <Button variant="link" size="small" onPress={() => change(asLists)}>
            Always read it as a list
          </Button>
        </Hint>
      )}
      {lenient !== undefined && (
        <Hint>
          A number that arrives as text, such as <code>{'"7"'}</code>, fails here.{' '}
          <Button variant="link" size="small" onPress={() => change(lenient)}>
            Read it as a number
          </Button>
        </Hint>
      )}
    </Section>
  );
}
