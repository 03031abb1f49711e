/** The sections of a form that hold rows: headers, a body, and the value of a *Put* or a *Make*. */
import { useState } from 'react';
import type { Chip, FormValue } from '../../base/document/form-values.ts';
import { Section } from '../panel-parts/parts.tsx';
import { type Edit, FormSlot } from '../slots/FormSlot.tsx';
import { laidOut, layoutOf, rowsOf, withSecondField } from '../drawing/row-edits.ts';
import { LAYOUTS, NoRows, Rows, RowTarget, useRowNamer } from '../slots/Rows.tsx';
import { QuietChoice } from './ConditionRows.tsx';
import {
  BODY_KINDS,
  bodyKindOf,
  headersValue,
  type Message,
  withBodyKind,
} from '../drawing/message-body.ts';

interface MessageProps {
  readonly message: Message;
  readonly onEdit: Edit<Message>;
}

export function HeaderRows({ message, onEdit }: MessageProps) {
  const edit: Edit = (value, how) => onEdit({ headers: headersValue(rowsOf(value)) }, how);
  const rows = {
    label: 'Headers',
    at: ['headers'],
    value: message.headers,
    isHeaders: true,
    onEdit: edit,
  };
  return (
    <RowTarget {...rows}>
      {(button) => (
        <Section title="Headers" action={button}>
          <Rows {...rows} />
        </Section>
      )}
    </RowTarget>
  );
}

const hasNoRows = (value: FormValue | undefined): boolean =>
  value === undefined || (layoutOf(value) !== 'one' && Object.keys(value ?? {}).length === 0);

export function BodyRows({
  message,
  isResponse = false,
  onEdit,
}: MessageProps & { readonly isResponse?: boolean }) {
  const nameOf = useRowNamer();
  const [{ body }, kind] = [message, bodyKindOf(message)];
  const edit: Edit = (value, how) => onEdit({ body: value }, how);
  const rows = { label: 'Body', at: ['body'], value: body, onEdit: edit };
  const choice = (
    <QuietChoice
      label="Kind of body"
      items={BODY_KINDS.filter(
        ({ id }) => !isResponse || id === kind || (id !== 'form' && id !== 'multipart'),
      )}
      chosen={kind}
      onChoose={(id) => id !== kind && onEdit(withBodyKind(message, id, nameOf))}
    />
  );
  if (body !== undefined && kind === 'text')
    return (
      <Section title="Body" note={choice}>
        <FormSlot {...rows} value={body} mode="text" isMultiline placeholder="A text with fields" />
      </Section>
    );
  return (
    <RowTarget {...rows}>
      {(button) => (
        <Section title="Body" note={choice} action={button}>
          {body !== undefined && kind === 'one' ? (
            <FormSlot {...rows} value={body} mode="value" />
          ) : (
            <Rows {...rows} />
          )}
          {hasNoRows(body) && <NoRows>Drop a field here to add a row.</NoRows>}
        </Section>
      )}
    </RowTarget>
  );
}

interface ValueRowsProps {
  readonly title: string;
  readonly slot: string;
  readonly value: FormValue;
  /** The value with which the editor begins such a block. */
  readonly proposed?: FormValue | undefined;
  readonly onEdit: Edit;
}

export function ValueRows({ title, slot, value, proposed, onEdit }: ValueRowsProps) {
  const [nameOf, layout] = [useRowNamer(), layoutOf(value)];
  const [isChosen, setChosen] = useState(false);
  const edit: Edit = (next, how) => {
    if (how !== 'tried') setChosen(true);
    onEdit(next, how);
  };
  const rows = { label: title, at: [slot], value, onEdit: edit };
  const rowsWith = (chip: Chip) =>
    withSecondField(value, chip, isChosen ? undefined : proposed, nameOf);
  const choice = (
    <QuietChoice
      label="Kind of value"
      items={LAYOUTS}
      chosen={layout}
      onChoose={(id) => onEdit(laidOut(value, id, nameOf))}
    />
  );
  return (
    <RowTarget {...rows}>
      {(button) => (
        <Section title={title} note={choice} action={button}>
          {layout === 'one' ? (
            <FormSlot {...rows} mode="value" rowsWith={rowsWith} />
          ) : (
            <Rows {...rows} />
          )}
          {hasNoRows(value) && <NoRows>Drop a field here to add a row.</NoRows>}
        </Section>
      )}
    </RowTarget>
  );
}
