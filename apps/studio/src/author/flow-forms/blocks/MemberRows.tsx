/** The rows of an object or of the headers: a name, and a text with chips. */
import { Plus, X } from 'lucide-react';
import { useEffect } from 'react';
import type { Member } from '../../../base/document/templates.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { withMember } from '../../canvas/field-drop.ts';
import { partsOf } from './block-form.ts';
import { useChipTarget } from './chip-context.ts';
import { ChipInput } from './ChipInput.tsx';
import styles from './Blocks.module.css';

interface MemberRowsProps {
  /** Such as `body`. */
  readonly of: string;
  readonly members: readonly Member[];
  /** A clicked field goes here, until a text gets the focus. */
  readonly isAimedAt?: boolean;
  readonly onChange: (members: readonly Member[]) => void;
}

export function MemberRows({ of, members, isAimedAt = false, onChange }: MemberRowsProps) {
  const isHeaders = of === 'headers';
  const target = useChipTarget((chip) => {
    if ('secret' in chip && isHeaders)
      onChange([...members, ['Authorization', { text: ['Bearer ', chip] }]]);
    else if ('secret' in chip || isHeaders) onChange([...members, ['', { text: [chip] }]]);
    else onChange(withMember(members, chip));
  });
  useEffect(() => {
    if (isAimedAt) target.aim();
    // eslint-disable-next-line react/exhaustive-deps -- later, the focus decides
  }, [isAimedAt]);
  return (
    <div className={styles['members']} data-testid={`members-${of}`} {...target.props}>
      {members.map(([name, template], at) => (
        <div key={at} className={styles['member']}>
          <input
            className={styles['name']}
            aria-label={`Name of row ${at + 1} of ${of}`}
            placeholder={isHeaders ? 'Authorization' : 'name'}
            autoFocus={name === ''}
            autoComplete="off"
            spellCheck={false}
            value={name}
            onChange={({ target: input }) => onChange(members.with(at, [input.value, template]))}
          />
          {'members' in template ? (
            <MemberRows
              of={`${of}.${name}`}
              members={template.members}
              onChange={(inner) => onChange(members.with(at, [name, { members: inner }]))}
            />
          ) : (
            <ChipInput
              label={`${of}.${name}`}
              parts={partsOf(template)}
              placeholder={isHeaders ? 'Text, fields or a secret' : 'Text, a number or a field'}
              onChange={(text) => onChange(members.with(at, [name, { text }]))}
            />
          )}
          <IconButton
            label={`Remove ${name || 'this row'} from ${of}`}
            onPress={() => onChange(members.toSpliced(at, 1))}
          >
            <X size={14} aria-hidden />
          </IconButton>
        </div>
      ))}
      <div className={styles['more']}>
        <Button size="small" onPress={() => onChange([...members, ['', { text: [] }]])}>
          <Plus size={14} aria-hidden />
          {isHeaders ? 'Header' : 'Row'}
        </Button>
        {!isHeaders && !of.includes('.') && (
          <Button
            size="small"
            variant="plain"
            onPress={() => onChange([...members, ['', { members: [] }]])}
          >
            Inner object
          </Button>
        )}
        <span>or drop a {isHeaders ? 'secret' : 'field'} here</span>
      </div>
    </div>
  );
}
