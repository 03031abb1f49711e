/** The fields and secrets that a block's texts can have. Each is dragged into a text, or clicked. */
import type { NodeId } from '@stormglass/core';
import { NAME_PATTERN } from '@stormglass/core';
import { GripVertical, KeyRound, Plus } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { chipText, RUN_KEY } from '../../../base/document/templates.ts';
import { shortExpression } from '../../../base/text/conditions.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { offeredCommands } from '../../../base/ui/commands.ts';
import { Field } from '../../../base/ui/Field.tsx';
import { fieldPathOf } from '../../canvas/field-drop.ts';
import { fieldsIn, fieldValueText } from '../../fields/fields.ts';
import { useAnyResult } from '../../fields/use-known-result.ts';
import type { Offered } from './chip-context.ts';
import styles from './Blocks.module.css';

const FIELDS_MAX = 100;

interface Handlers {
  readonly onDrag: (offered: Offered | undefined) => void;
  readonly onPick: (offered: Offered) => void;
}

interface EntryProps extends Handlers {
  readonly offered: Offered;
  readonly name: string;
  readonly testId: string;
  readonly children?: ReactNode;
}

/** No `button`, because Firefox does not drag one. */
function Entry({ offered, name, testId, children, onDrag, onPick }: EntryProps) {
  return (
    <div
      role="button"
      tabIndex={0}
      draggable
      className={styles['entry']}
      data-testid={testId}
      onDragStart={({ dataTransfer }) => {
        dataTransfer.setData('application/x-stormglass-chip', name);
        onDrag(offered);
      }}
      onDragEnd={() => onDrag(undefined)}
      onClick={() => onPick(offered)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        onPick(offered);
      }}
    >
      <GripVertical size={14} aria-hidden />
      <span className={styles['chip']} data-secret={'secret' in offered || undefined}>
        {'secret' in offered && <KeyRound size={12} aria-hidden />}
        {name}
      </span>
      {children}
    </div>
  );
}

function FieldsOf({ node, ...handlers }: Handlers & { readonly node: NodeId }) {
  const result = useAnyResult(node);
  const fields = [...fieldsIn(result).slice(0, FIELDS_MAX), { path: 'result', value: result }];
  return (
    <section aria-label={`Fields of ${node}`}>
      <h3>From {node}</h3>
      {fields.map(({ path, value }) => (
        <Entry
          key={path}
          offered={{ node, path: fieldPathOf({ value: path }) ?? [] }}
          name={shortExpression(path)}
          testId={`offer-${node}-${shortExpression(path)}`}
          {...handlers}
        >
          {value !== undefined && (
            <small className="ellipsis" title={fieldValueText(value)}>
              {fieldValueText(value)}
            </small>
          )}
        </Entry>
      ))}
      {result === undefined && (
        <p>
          <Button variant="link" size="small" onPress={() => offeredCommands().get('try')?.()}>
            Try the DAG
          </Button>{' '}
          to see its fields.
        </p>
      )}
    </section>
  );
}

function Secrets({ secrets, ...handlers }: Handlers & { readonly secrets: readonly string[] }) {
  const [name, setName] = useState<string>();
  const isValid = NAME_PATTERN.test(name ?? '');
  function add() {
    if (name === undefined || !isValid) return;
    handlers.onPick({ secret: name });
    setName(undefined);
  }
  return (
    <section aria-label="Secrets">
      <h3>Secrets</h3>
      {secrets.map((secret) => (
        <Entry
          key={secret}
          offered={{ secret }}
          name={secret}
          testId={`offer-secret-${secret}`}
          {...handlers}
        />
      ))}
      {name === undefined ? (
        <Button size="small" variant="plain" onPress={() => setName('API_TOKEN')}>
          <Plus size={14} aria-hidden />
          New secret
        </Button>
      ) : (
        <div
          className={styles['newSecret']}
          onKeyDownCapture={(event) => {
            if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return;
            event.preventDefault();
            add();
          }}
        >
          <Field
            label="Name of the secret"
            isMono
            autoFocus
            isSelectedAtFirst
            value={name}
            error={isValid ? undefined : 'Letters, digits, - and _; a letter or _ first.'}
            onChange={setName}
          />
          <Button size="small" isDisabled={!isValid} onPress={add}>
            Insert
          </Button>
        </div>
      )}
    </section>
  );
}

interface ChipListProps extends Handlers {
  /** The nodes that can come before the block. */
  readonly nodes: readonly NodeId[];
  /** Absent for a block that sends nothing. */
  readonly secrets: readonly string[] | undefined;
}

export function ChipList({ nodes, secrets, ...handlers }: ChipListProps) {
  return (
    <aside className={styles['list']} aria-label="Fields and secrets">
      <p>
        {nodes.length === 0
          ? 'The fields of the nodes before this one show here. An endpoint brings those of its requests.'
          : 'Drag a field into a text, or click it.'}
      </p>
      {nodes.map((node) => (
        <FieldsOf key={node} node={node} {...handlers} />
      ))}
      {secrets && (
        <section aria-label="This run">
          <h3>This run</h3>
          <Entry offered={RUN_KEY} name={chipText(RUN_KEY)} testId="offer-run-key" {...handlers} />
        </section>
      )}
      {secrets && <Secrets secrets={secrets} {...handlers} />}
    </aside>
  );
}
