/** The panel of *Put a key*. */
import { useState } from 'react';
import { ownMemberOf, TTL_MS_MAX } from '@stormglass/core';
import { DurationFields } from '../DurationFields.tsx';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { KeyRow } from '../KeyRow.tsx';
import { ValueRows } from '../MessageRows.tsx';
import { LabelledLine, OperationLines, Pieces } from '../PreviewLines.tsx';
import { jsonPieces } from '../tinting.ts';
import { useSketch } from '../../drawing/use-drawing.ts';
import { firstFormOf } from '../../edits/first-forms.ts';
import { usePreview } from '../../example/example-store.ts';
import { Check, Hint } from '../../panel-parts/parts.tsx';
import { ttlText } from '../../../base/text/format-amount.ts';
import { FIRST_TTL_MS } from '../../../base/blocks/kinds/put/block.ts';
import styles from './PutPanel.module.css';

function Expiry({ form, edit }: Pick<PanelProps<'put'>, 'form' | 'edit'>) {
  // The field stays while its number is deleted and typed again.
  const [isEmptied, setEmptied] = useState(false);
  const isOn = form.ttlMs !== undefined || isEmptied;
  return (
    <div className={styles['expiry']}>
      <Check
        isOn={isOn}
        onChange={(on) => {
          setEmptied(false);
          edit({ ...form, ttlMs: on ? FIRST_TTL_MS : undefined });
        }}
      >
        Expires after
      </Check>
      {isOn && (
        <DurationFields
          label="Expires after"
          placeholder="never"
          ms={form.ttlMs}
          isPositive
          longest={{ ms: TTL_MS_MAX, text: '50 years' }}
          onChange={(ttlMs, isTyped) => {
            setEmptied(ttlMs === undefined);
            edit({ ...form, ttlMs }, isTyped ? 'typed' : undefined);
          }}
        />
      )}
    </div>
  );
}

export function PutPanel(props: PanelProps<'put'>) {
  const { card, form, shown, preview, note, edit } = props;
  const first = firstFormOf(useSketch(), usePreview(), card.id);
  const [operation] = preview?.operations ?? [];
  const isNew = ownMemberOf(preview?.result, 'isNew');
  const isDecided = shown.onlyIfNew === true && typeof isNew === 'boolean';
  const foot = (
    <ExampleFoot
      title={isDecided && !isNew ? 'It will put nothing' : 'It will put'}
      note={isDecided ? `and continue at ${isNew ? 'New' : 'Exists'}` : note}
      form={shown}
      preview={preview}
    >
      {shown.onlyIfNew && operation !== undefined && (
        <LabelledLine label="stored">
          {operation.kind === 'get' ? (
            <Pieces card={card.id} pieces={jsonPieces(operation.value, undefined)} />
          ) : (
            'nothing'
          )}
        </LabelledLine>
      )}
      {operation?.kind === 'put' && (
        <>
          {shown.onlyIfNew && <hr />}
          <OperationLines card={card.id} form={shown} operation={operation} />
          {operation.ttlMs !== undefined && <i>expires after {ttlText(operation.ttlMs)}</i>}
        </>
      )}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot}>
      <KeyRow value={form.key} onEdit={(key, how) => edit({ ...form, key }, how)} />
      <ValueRows
        title="Value"
        slot="value"
        value={form.value}
        proposed={first?.block === 'put' ? first.value : undefined}
        onEdit={(value, how) => edit({ ...form, value }, how)}
      />
      {card.box === undefined && (
        <Check
          isOn={form.onlyIfNew === true}
          onChange={(isOn) => edit({ ...form, onlyIfNew: isOn || undefined })}
        >
          Only if new
        </Check>
      )}
      {form.onlyIfNew && (
        <Hint>
          Of all concurrent runs, exactly one continues at <b>New</b>, at every level. The others
          continue at <b>Exists</b>. A plain <i>Put</i> still overwrites the key, and removes its
          expiry.
        </Hint>
      )}
      <Expiry form={form} edit={edit} />
    </FormBody>
  );
}
