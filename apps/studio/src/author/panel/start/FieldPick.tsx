/** One field of the example, chosen from a list, and shown as its chip. */
import { ChevronDown, Zap } from 'lucide-react';
import { Button } from 'react-aria-components';
import { valueWithin } from '../../../base/text/short-value.ts';
import { Menu } from '../../../base/ui/Menu.tsx';
import type { ExampleField } from './example-fields.ts';
import styles from '../Panel.module.css';

interface FieldPickProps {
  readonly label: string;
  readonly fields: readonly ExampleField[];
  readonly path: string | undefined;
  /** The words for no field. Absent if there must be one. */
  readonly none?: string;
  readonly onChange: (path: string | undefined) => void;
}

/** No path is empty. */
const NONE = '';

const valueText = ({ value }: ExampleField): string =>
  value === undefined ? '?' : valueWithin(JSON.stringify(value), 22);

export function FieldPick({ label, fields, path, none, onChange }: FieldPickProps) {
  // The stored path may lead to a field that this example lacks.
  const own = fields.find((field) => field.path === path);
  const chosen = own ?? (path === undefined ? undefined : { path, name: path, value: undefined });
  const all = own === undefined && chosen !== undefined ? [chosen, ...fields] : fields;
  const items = [
    ...(none === undefined ? [] : [{ id: NONE, title: none }]),
    ...all.map((one) => ({ id: one.path, title: one.name, hint: valueText(one) })),
  ];
  return (
    <Menu
      label={label}
      items={items}
      chosen={path ?? NONE}
      onChoose={(id) => onChange(id || undefined)}
    >
      <Button className={styles['pick'] ?? ''}>
        <span className="visually-hidden">{label}: </span>
        {chosen === undefined ? (
          <i>{none}</i>
        ) : (
          <>
            <span className={styles['chip']}>
              <Zap size={12} aria-hidden />
              {chosen.name}
            </span>{' '}
            <code className="ellipsis" title={JSON.stringify(chosen.value)}>
              {valueText(chosen)}
            </code>
          </>
        )}
        <ChevronDown size={14} aria-hidden />
      </Button>
    </Menu>
  );
}
