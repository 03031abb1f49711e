/** The ports of a function or a sub-DAG. Each takes a field, a fixed value, a key, or the caller's value. */
import { FLOW_LIMITS, hasDefault } from '@stormglass/core';
import { Ellipsis } from 'lucide-react';
import { useRef, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import { calleeKey } from '../../base/document/callees.ts';
import { isUnfilled } from '../../base/document/port-chips.ts';
import {
  chipsOf,
  dataValue,
  EMPTY,
  type FormValue,
  isFieldChip,
  shapeOf,
} from '../../base/document/form-values.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { readTyped, typedText } from '../../base/run/form/invocation-form.ts';
import { shortExpression } from '../../base/text/conditions.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import { edit } from '../edits/actions.ts';
import { portFieldCommands, portFieldsOf } from '../drawing/form-edits.ts';
import type { Edit } from '../drawing/line-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { usePreview } from '../example/example-store.ts';
import { portErrorsOf, type PortForm, portFormOf, withPortForm } from '../flow-forms/port-form.ts';
import { usePorts } from '../flow-forms/use-ports.ts';
import { shortText } from '../slots/field-texts.ts';
import { FieldColumn } from '../slots/FieldColumn.tsx';
import { Slot } from '../slots/Slot.tsx';
import { changeOptions } from './change-options.ts';
import { LiveField } from '../panel-parts/LiveField.tsx';
import { AddButton, Check, Hint, LabelledRow, Section } from '../panel-parts/parts.tsx';
import { focusIn, useAskedRow } from '../panel-parts/use-asked-row.ts';
import styles from './Panel.module.css';

interface PortProps {
  readonly card: Card;
  readonly port: string;
}

/** The JSON of a value without chips. */
function dataOf(value: FormValue): unknown {
  const shape = shapeOf(value);
  if (shape.kind === 'list') return shape.items.map(dataOf);
  if (shape.kind !== 'rows') return value;
  return Object.fromEntries(shape.rows.map(([name, one]) => [name, dataOf(one)]));
}

/** A field, or else a fixed value in place of any field. Without either, the caller gives the value. */
function portCommands(sketch: Sketch, id: string, port: string, value: FormValue): Edit {
  const [shape, card] = [shapeOf(value), sketch.card(id)];
  if (shape.kind === 'chip' && isFieldChip(shape.chip))
    return portFieldCommands(sketch, id, port, shape.chip);
  if (chipsOf(value).length > 0) return 'A port takes one field, or a fixed value.';
  if (card === undefined) return [];
  const hadField = portFieldsOf(sketch, card, port).length > 0;
  const emptied = hadField ? portFieldCommands(sketch, id, port, undefined) : [];
  if (typeof emptied === 'string' || (hadField && shape.kind === 'empty')) return emptied;
  const { node } = card;
  const fixed = shape.kind === 'empty' ? '' : typedText(dataOf(value));
  const form = { ...portFormOf(node, port), fixed };
  const options = withPortForm(node, port, form);
  return (
    portErrorsOf(node, port, form).fixed ?? [
      ...emptied,
      { type: 'set-options', id: node.id, options },
    ]
  );
}

function PortOptions({ card: { node, box }, port }: PortProps) {
  const form = portFormOf(node, port);
  const errorsWith = (part: Partial<PortForm>) => portErrorsOf(node, port, { ...form, ...part });
  const change = (subject: string, part: Partial<PortForm>, how?: 'once') =>
    changeOptions(node, subject, withPortForm(node, port, { ...form, ...part }), how);
  const typed = readTyped(form.fixed);
  const key = typed.kind === 'reference' ? typed.key : undefined;
  return (
    <>
      <div className={styles['pair']}>
        <LiveField
          label="A fixed value"
          placeholder="JSON or text"
          value={key === undefined ? form.fixed : ''}
          check={(fixed) => errorsWith({ fixed }).fixed}
          onChange={(fixed = '') => change(port, { fixed })}
        />
        <LiveField
          label="Or the value of a key"
          placeholder="price:tea"
          value={key}
          onChange={($ref) => change(port, { fixed: $ref ? JSON.stringify({ $ref }) : '' })}
        />
      </div>
      <Hint>This value is used unless a line or the caller provides one.</Hint>
      {box === undefined && (
        <Check
          isOn={form.isEach}
          isDisabled={node.repeat !== undefined}
          onChange={(isEach) => change('list', { isEach }, 'once')}
        >
          Run for each item of a list
        </Check>
      )}
      {node.repeat !== undefined && (
        <Hint>A node that repeats cannot also go through a list. Put it into a sub-DAG.</Hint>
      )}
      {box === undefined && form.isEach && (
        <>
          <Hint>The port gets one item at a time. The result is the list of results.</Hint>
          <div className={styles['pair']}>
            <LiveField
              label="Items side by side"
              placeholder={String(FLOW_LIMITS.concurrencyDefault)}
              value={form.concurrency}
              check={(concurrency) => errorsWith({ concurrency }).concurrency}
              onChange={(concurrency = '') => change('concurrency', { concurrency })}
            />
            <LiveField
              label="Field that names an item"
              placeholder="its position"
              value={form.eachKey}
              check={(eachKey) => errorsWith({ eachKey }).eachKey}
              onChange={(eachKey = '') => change('item’s name', { eachKey })}
            />
          </div>
          <Hint>
            With a name such as id, an item keeps its idempotency key if the list changes.
          </Hint>
          <Check
            isOn={form.continueOnError}
            onChange={(continueOnError) => change('list', { continueOnError }, 'once')}
          >
            Continue when an item fails
          </Check>
        </>
      )}
    </>
  );
}

interface PortSlotProps extends PortProps {
  readonly label?: string;
  /** The words for an open port. */
  readonly placeholder?: string;
}

export function PortSlot({ card, port, label = `Port ${port}`, placeholder }: PortSlotProps) {
  const backend = useBackend();
  const sketch = useSketch();
  const given = usePreview().cards.get(card.id)?.ports.get(port);
  const [refusal, setRefusal] = useState<string>();
  const { id, node } = card;
  const brought = portFieldsOf(sketch, card, port);
  const [only] = brought;
  // The keystrokes of one visit are one edit, with the field that ends a search. So its text is not kept.
  const visit = useRef({ key: '', isSearching: false });
  function change(value: FormValue, isTyped: boolean): string | undefined {
    const { key, isSearching } = visit.current;
    const continues = key !== '' && (isTyped || isSearching);
    const mergeKey = continues ? key : `${id} ${port} ${performance.now()}`;
    visit.current = {
      key: isTyped ? mergeKey : '',
      isSearching: JSON.stringify(value).lastIndexOf('{') > 0,
    };
    return edit(
      backend,
      `Change ${port} of ${id}`,
      (now) => portCommands(now, id, port, value),
      mergeKey,
    );
  }
  // Lines with conditions or expressions say more than a chip can.
  if (brought.length > 1 || (only && only.chip === undefined)) {
    const sources = brought.map(({ edge: { from, value } }) =>
      value === undefined ? from : `${shortExpression(value)} of ${from}`,
    );
    return (
      <div className={styles['shown']}>
        <span>{sources.join(', or ')}</span>
        {given !== undefined && <code>{shortText(given)}</code>}
      </div>
    );
  }
  const isOptional = sketch.callees?.get(calleeKey(node))?.optional.includes(port) === true;
  const isLost = isUnfilled(sketch.document, node.id, port);
  const open = placeholder ?? (isOptional ? 'its default' : 'from the caller');
  const fixed = node.arguments?.[port];
  return (
    <div className={styles['stack']} onBlur={() => (visit.current.key = '')}>
      <Slot
        card={id}
        label={label}
        mode="value"
        isBare
        isOptional={!isLost}
        takes={isFieldChip}
        placeholder={
          isLost
            ? 'a value or a field'
            : given === undefined
              ? open
              : `${open}: ${shortText(given)}`
        }
        value={only?.chip ?? (hasDefault(node, port) ? dataValue(fixed) : EMPTY)}
        onChange={(value, isTyped) => setRefusal(change(value, isTyped))}
      />
      {only === undefined && isRecord(fixed) && typeof fixed['$ref'] === 'string' && (
        <Hint>It gets the value of that key.</Hint>
      )}
      {only !== undefined && hasDefault(node, port) && (
        <Hint>
          Without it: <code>{shortText(fixed)}</code>
        </Hint>
      )}
      {refusal !== undefined && (
        <p role="alert" className={styles['refusal']}>
          {refusal}
        </p>
      )}
    </div>
  );
}

export function Port({ card, port }: PortProps) {
  const { node, box } = card;
  const [isOpen, setOpen] = useState(node.each === port && box === undefined);
  const row = useRef<HTMLDivElement>(null);
  useAskedRow(`port:${port}`, () => {
    setOpen(true);
    focusIn(row);
  });
  return (
    <div
      ref={row}
      className={styles['port']}
      role="group"
      aria-label={port}
      data-testid={`port-row-${port}`}
    >
      <LabelledRow label={port} isName>
        <PortSlot card={card} port={port} />
        <IconButton
          label={`A fixed value, a key or a list for ${port}`}
          aria-expanded={isOpen}
          onPress={() => setOpen(!isOpen)}
        >
          <Ellipsis size={16} aria-hidden />
        </IconButton>
      </LabelledRow>
      {isOpen && (
        <div className={styles['outcome']}>
          <PortOptions card={card} port={port} />
        </div>
      )}
    </div>
  );
}

export function Ports({ card }: Pick<PortProps, 'card'>) {
  const ports = usePorts(card.node);
  const { hasBlocks, precedence } = useSketch().drawing;
  const [isListed, setListed] = useState(false);
  // Among blocks, the fields have their column.
  const mayList = !hasBlocks && ports.length > 0 && precedence.linesInto(card.entry).length > 0;
  const toggle = (
    <AddButton aria-expanded={isListed} onPress={() => setListed(!isListed)}>
      Field
    </AddButton>
  );
  return (
    <Section
      title="Ports"
      row="ports"
      note={ports.length === 0 ? 'It has none.' : undefined}
      action={mayList ? toggle : undefined}
    >
      {ports.map((port) => (
        <Port key={port} card={card} port={port} />
      ))}
      {mayList && isListed && (
        <div className={styles['listed']}>
          <FieldColumn card={card.id} />
        </div>
      )}
    </Section>
  );
}
