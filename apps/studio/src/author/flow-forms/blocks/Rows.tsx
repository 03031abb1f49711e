/** The rows of an object, a list or the headers. A row has a text with chips, or rows of its own. */
import { Plus, X } from 'lucide-react';
import { useEffect } from 'react';
import type { Chip, Member, Template } from '../../../base/document/templates.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { withMember } from '../../canvas/field-drop.ts';
import { partsOf } from './block-form.ts';
import { useChipTarget } from './chip-context.ts';
import { ChipInput } from './ChipInput.tsx';
import styles from './Blocks.module.css';

type WithRows = Extract<Template, { members: unknown } | { items: unknown }>;

export const hasRows = (template: Template): template is WithRows =>
  'members' in template || 'items' in template;

interface RowsProps {
  /** Such as `body` or `body.lines[0]`. */
  readonly of: string;
  readonly template: WithRows;
  readonly isInner?: boolean;
  /** A clicked field goes here, until a text gets the focus. */
  readonly isAimedAt?: boolean;
  readonly onChange: (template: Template) => void;
}

export function Rows({ of, template, isInner = false, isAimedAt = false, onChange }: RowsProps) {
  const [isHeaders, isList] = [of === 'headers', 'items' in template];
  const rows: readonly Member[] =
    'items' in template ? template.items.map((one) => ['', one]) : template.members;
  const change = (members: readonly Member[]) =>
    onChange(isList ? { items: members.map(([, one]) => one) } : { members });
  const add = (one: Template, name = '') => change([...rows, [name, one]]);
  const target = useChipTarget((chip: Chip) => {
    if ('secret' in chip && isHeaders) add({ text: ['Bearer ', chip] }, 'Authorization');
    else if ('port' in chip && !isHeaders) change(withMember(rows, chip));
    else add({ text: [chip] });
  });
  useEffect(() => {
    if (isAimedAt) target.aim();
    // eslint-disable-next-line react/exhaustive-deps -- later, the focus decides
  }, [isAimedAt]);
  return (
    <div className={styles['members']} data-testid={`members-${of}`} {...target.props}>
      {rows.map(([name, one], at) => {
        const path = isList ? `${of}[${at}]` : `${of}.${name}`;
        const changeRow = (next: Template) => change(rows.with(at, [name, next]));
        return (
          <div key={at} className={styles['member']} data-item={isList || undefined}>
            {isList ? (
              <span className={styles['place']}>{at + 1}</span>
            ) : (
              <input
                className={styles['name']}
                aria-label={`Name of row ${at + 1} of ${of}`}
                placeholder={isHeaders ? 'Authorization' : 'name'}
                autoFocus={name === ''}
                autoComplete="off"
                spellCheck={false}
                value={name}
                onChange={({ target: input }) => change(rows.with(at, [input.value, one]))}
              />
            )}
            {hasRows(one) ? (
              <>
                {!isList && <small>{'items' in one ? 'a list' : 'an object'}</small>}
                <Rows of={path} template={one} isInner onChange={changeRow} />
              </>
            ) : (
              <ChipInput
                label={path}
                parts={partsOf(one)}
                placeholder={isHeaders ? 'Text, fields or a secret' : 'Text, a number or a field'}
                autoFocus={isList && partsOf(one).length === 0}
                onChange={(text) => changeRow({ text })}
              />
            )}
            <IconButton
              label={`Remove ${isList ? `item ${at + 1}` : name || 'this row'} from ${of}`}
              onPress={() => change(rows.toSpliced(at, 1))}
            >
              <X size={14} aria-hidden />
            </IconButton>
          </div>
        );
      })}
      <div className={styles['more']} role="group" aria-label={`Add to ${of}`}>
        <Button
          size="small"
          variant={isInner ? 'plain' : undefined}
          onPress={() => add({ text: [] })}
        >
          <Plus size={14} aria-hidden />
          {isHeaders ? 'Header' : isList ? 'Item' : 'Row'}
        </Button>
        {!isHeaders && (
          <>
            <Button size="small" variant="plain" onPress={() => add({ members: [] })}>
              Inner object
            </Button>
            <Button size="small" variant="plain" onPress={() => add({ items: [] })}>
              Inner list
            </Button>
          </>
        )}
        {!isInner && <span>or drop a {isHeaders ? 'secret' : 'field'} here</span>}
      </div>
    </div>
  );
}
