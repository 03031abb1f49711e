/** One port in a block's form: a line of text, rows of headers, or a value that may be an object. */
import { useId } from 'react';
import { innerOf, type Template } from '../../../base/document/templates.ts';
import { Select } from '../../../base/ui/Select.tsx';
import { withMember } from '../../canvas/field-drop.ts';
import { METHODS } from '../../library/block-choices.ts';
import { holdsJson, partsOf } from './block-form.ts';
import { useChipTarget } from './chip-context.ts';
import { ChipInput } from './ChipInput.tsx';
import { hasRows, Rows } from './Rows.tsx';
import styles from './Blocks.module.css';

interface PortTextsProps {
  readonly port: string;
  readonly template: Template | undefined;
  /** The nodes from which lines lead to the port, in words. */
  readonly from: string | undefined;
  readonly isFirst: boolean;
  readonly onChange: (template: Template | undefined) => void;
}

const PLACEHOLDERS = new Map([
  ['key', 'Such as order: and a field'],
  ['url', 'A URL, or paste a curl command'],
]);

function Method({ template, from, onChange }: PortTextsProps) {
  const method = partsOf(template).find((part) => typeof part === 'string') ?? '-';
  const choices = [...new Set([...METHODS, method])].map((id) => ({
    id,
    label: id === '-' ? `From ${from ?? 'the input'}` : id,
  }));
  return (
    <Select
      label="Method"
      isLabelHidden
      choices={choices}
      value={method}
      onChange={(id) => onChange(id === '-' ? undefined : { text: [id] })}
    />
  );
}

function kindOf(template: Template): string {
  if ('items' in template) return 'List';
  return 'members' in template ? 'Object' : 'One value';
}

function Value({ port, template, from, isFirst, onChange }: PortTextsProps) {
  const group = useId();
  const target = useChipTarget((chip) =>
    onChange({ members: 'port' in chip ? withMember([], chip) : [['', { text: [chip] }]] }),
  );
  const none = from === undefined ? (port === 'body' ? 'None' : 'From a line') : `From ${from}`;
  const kind = template === undefined ? none : kindOf(template);
  const kinds: readonly (readonly [string, Template | undefined])[] = [
    [none, undefined],
    ['Object', { members: [] }],
    ['List', { items: [] }],
    ['One value', { text: [] }],
  ];
  return (
    <div
      className={styles['value']}
      data-testid={`value-${port}`}
      {...(template === undefined && target.props)}
    >
      <div role="radiogroup" aria-label={`Kind of ${port}`} className={styles['kinds']}>
        {kinds.map(([title, empty]) => (
          <label key={title}>
            <input
              type="radio"
              name={group}
              checked={title === kind}
              onChange={() => onChange(empty)}
              onFocus={template === undefined ? target.aim : undefined}
              autoFocus={isFirst && template === undefined && title === kind}
            />
            {title}
          </label>
        ))}
      </div>
      {template !== undefined &&
        (hasRows(template) ? (
          <Rows
            of={port}
            template={template}
            isAimedAt={isFirst || innerOf(template).length === 0}
            onChange={onChange}
          />
        ) : (
          <ChipInput
            label={port}
            parts={partsOf(template)}
            placeholder="Text, JSON or a field"
            autoFocus={isFirst || partsOf(template).length === 0}
            onChange={(text) => onChange({ text })}
          />
        ))}
    </div>
  );
}

export function PortTexts(props: PortTextsProps) {
  const { port, template, from, isFirst, onChange } = props;
  if (port === 'method') return <Method {...props} />;
  if (holdsJson(port)) return <Value {...props} />;
  if (port === 'headers') {
    const members = template !== undefined && 'members' in template ? template.members : [];
    return <Rows of={port} template={{ members }} isAimedAt={isFirst} onChange={onChange} />;
  }
  return (
    <ChipInput
      label={port}
      parts={partsOf(template)}
      placeholder={from === undefined ? (PLACEHOLDERS.get(port) ?? '') : `From ${from}`}
      autoFocus={isFirst}
      onChange={(text) => onChange({ text })}
    />
  );
}
