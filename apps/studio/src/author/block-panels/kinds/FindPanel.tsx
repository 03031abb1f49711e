/** The panel of *Find keys*. */
import { ownMemberOf } from '@stormglass/core';
import { useBackend } from '../../../base/backend/backend.ts';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { Pieces } from '../PreviewLines.tsx';
import { jsonPieces, textPieces } from '../tinting.ts';
import { addAt } from '../../canvas/adding.ts';
import { useDrawing } from '../../drawing/use-drawing.ts';
import { AddButton, Hint, LabelledRow } from '../../panel-parts/parts.tsx';
import { FormSlot } from '../../slots/FormSlot.tsx';
import { countText } from '../../../base/text/format-amount.ts';
import { readable } from '../../../base/blocks/preview.ts';
import { LimitRow } from '../LimitRow.tsx';
import { KEYS_BY_DEFAULT } from '../../../base/blocks/kinds/find/block.ts';
import styles from './FindPanel.module.css';

const ROWS_SHOWN_MAX = 20;
const KEYS_MAX = 10_000;

export function FindPanel(props: PanelProps<'find'>) {
  const { card, form, shown, preview, note, edit } = props;
  const backend = useBackend();
  const isFollowed = useDrawing().lines.some(({ from }) => from === card.id);
  const found = ownMemberOf(preview?.result, 'rows');
  const rows: readonly unknown[] | undefined = Array.isArray(found) ? found : undefined;
  const prefix = preview?.operations.find((operation) => operation.kind === 'find')?.prefix;
  const addBox = () =>
    void addAt(backend, { block: 'each' }, { link: { kind: 'result', node: card.id } });
  // The typed part is followed by the rest of each name.
  const keyPieces = (key: string) => [
    ...textPieces(prefix ?? '', shown.prefix),
    ...textPieces(key.slice(prefix?.length), undefined),
  ];
  const foot = (
    <ExampleFoot
      title={rows === undefined ? 'It will find keys' : `It finds ${countText(rows.length, 'key')}`}
      note={prefix === undefined ? note : `under ${readable(prefix)}`}
      form={shown}
      preview={preview}
      after={!isFollowed && <AddButton onPress={addBox}>For each of them</AddButton>}
    >
      {rows === undefined && prefix !== undefined && preview?.error === undefined && (
        <i>The example does not know these keys.</i>
      )}
      {rows?.length === 0 && <i>No key begins with this yet.</i>}
      {rows !== undefined && rows.length > 0 && (
        <table className={styles['rows']}>
          <thead>
            <tr>
              <th>
                <i>key</i>
              </th>
              <th>
                <i>value</i>
              </th>
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, ROWS_SHOWN_MAX).map((row, at) => (
              <tr key={at}>
                <td>
                  <Pieces card={card.id} pieces={keyPieces(String(ownMemberOf(row, 'key')))} />
                </td>
                <td>
                  <Pieces
                    card={card.id}
                    pieces={jsonPieces(ownMemberOf(row, 'value'), undefined, 1)}
                  />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {rows !== undefined && rows.length > ROWS_SHOWN_MAX && (
        <i>… {rows.length - ROWS_SHOWN_MAX} more</i>
      )}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <LabelledRow label="Prefix">
        <FormSlot
          at={['prefix']}
          label="Prefix"
          mode="text"
          placeholder="Such as order:"
          value={form.prefix}
          onEdit={(next, how) => edit({ ...form, prefix: next }, how)}
        />
      </LabelledRow>
      <LimitRow
        plural="keys"
        limit={form.limit}
        byDefault={KEYS_BY_DEFAULT}
        max={KEYS_MAX}
        onEdit={(limit, how) => edit({ ...form, limit }, how)}
      />
      <Hint>
        It gives <b>rows</b>, each with a <b>key</b> and a <b>value</b>, in the order of the keys’
        names.
      </Hint>
    </FormBody>
  );
}
