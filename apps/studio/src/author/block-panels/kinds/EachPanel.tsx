/** The panel of *For each*. */
import { FLOW_LIMITS } from '@stormglass/core';
import { Fragment } from 'react';
import type { Card } from '../../../base/blocks/drawing.ts';
import { isFieldChip } from '../../../base/document/form-values.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { showItem } from '../../example/example-store.ts';
import {
  type CardPreview,
  type ItemPreview,
  memberAt,
  readable,
} from '../../../base/blocks/preview.ts';
import { stayingOf } from '../../example/shown-item.ts';
import { countError, countOf } from '../../flow-forms/port-form.ts';
import { changeOptions } from '../../panel/change-options.ts';
import { FailsRow, MoreRow } from '../../panel/CommonRows.tsx';
import { LiveField } from '../../panel-parts/LiveField.tsx';
import { Fold, Hint, LabelledRow, PanelNotice, Segments } from '../../panel-parts/parts.tsx';
import { FormSlot } from '../../slots/FormSlot.tsx';
import { ConditionRows } from '../ConditionRows.tsx';
import { OperationLines, Pieces, TestedLines } from '../PreviewLines.tsx';
import { ExampleFoot, Problem } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { canKeyItems } from '../../drawing/code-updates.ts';
import { useSketch } from '../../drawing/use-drawing.ts';
import { useNodeRun } from '../../../base/document/use-node-run.ts';
import { ItemTable } from './ItemTable.tsx';
import { OnlyNewRows } from './OnlyNewRows.tsx';
import { jsonPieces } from '../tinting.ts';

const VERBS: Readonly<Partial<Record<string, string>>> = {
  request: 'send',
  put: 'put',
  resume: 'answer',
  function: 'call',
  dag: 'call',
};

const IF_FAILED = [
  { id: 'fails', label: 'The run fails' },
  { id: 'goes-on', label: 'The others continue' },
] as const;

const ORDERS = [
  { id: 'in-order', label: 'In order' },
  { id: 'at-once', label: 'Several at once' },
] as const;

function Step({ card, preview }: { readonly card: Card; readonly preview: CardPreview }) {
  const { id, form, node } = card;
  if (form === undefined)
    return (
      <div>
        <b>{node.function ?? node.dag}</b>{' '}
        <Pieces
          card={id}
          pieces={jsonPieces(Object.fromEntries(preview.ports), {
            [node.each ?? '']: { $item: '' },
          })}
        />
      </div>
    );
  const isValue = (form.block === 'make' || form.block === 'add') && preview.error === undefined;
  return (
    <>
      {preview.operations.map((operation, at) => (
        <OperationLines key={at} card={id} form={form} operation={operation} isBrief />
      ))}
      {form.block === 'if' && (
        <TestedLines card={id} conditions={form.conditions} tested={preview.conditions ?? []} />
      )}
      {isValue && (
        <div>
          <b>{id}</b> ={' '}
          <Pieces
            card={id}
            pieces={jsonPieces(preview.result, 'value' in form ? form.value : undefined)}
          />
        </div>
      )}
      <Problem form={form} preview={preview} />
    </>
  );
}

function Steps({ card, item }: { readonly card: Card; readonly item: ItemPreview }) {
  const steps = card.row.flatMap((step) => {
    const preview = item.row.get(step.id);
    return preview === undefined || preview.way === 'skipped' ? [] : { one: step, preview };
  });
  return steps.map(({ one: step, preview }, at) => (
    <Fragment key={step.id}>
      {at > 0 && <hr />}
      <Step card={step} preview={preview} />
    </Fragment>
  ));
}

function LastRows({ card, form, edit }: PanelProps<'each'>) {
  const { node } = card;
  const isKeyedByList = canKeyItems(useSketch(), card);
  // Until its first edit, a box with older code has the key on its node.
  const keyBy = form.onlyNew === undefined ? (form.keyBy ?? node.eachKey) : undefined;
  const continues = node.continueOnError === true;
  const atOnce = node.concurrency ?? FLOW_LIMITS.concurrencyDefault;
  return (
    <>
      <Fold
        row="item-fails"
        holds={['fails']}
        title="If an item fails"
        summary={
          continues
            ? 'The others continue, and their puts are kept'
            : 'The run fails, and keeps no put'
        }
      >
        <Segments
          label="If an item fails"
          choices={form.onlyNew === undefined ? IF_FAILED : IF_FAILED.slice(1)}
          value={continues ? 'goes-on' : 'fails'}
          onChange={(id) =>
            changeOptions(
              node,
              'failures',
              { continueOnError: id === 'goes-on' || undefined },
              'once',
            )
          }
        />
        <Hint>
          {continues ? (
            <>
              The box then has the outcome <b>Some failed</b>.
            </>
          ) : (
            'Requests that other items sent are not undone, and the next run sends them again.'
          )}
        </Hint>
        <FailsRow card={card} />
      </Fold>
      <MoreRow
        card={card}
        summary={`${atOnce === 1 ? 'In order' : `${atOnce} at once`}${keyBy === undefined ? '' : `, told apart by ${keyBy}`}`}
      >
        <Segments
          label="The items run"
          choices={ORDERS}
          value={atOnce === 1 ? 'in-order' : 'at-once'}
          onChange={(id) =>
            changeOptions(
              node,
              'order of the items',
              { concurrency: id === 'in-order' ? 1 : undefined },
              'once',
            )
          }
        />
        {atOnce !== 1 && (
          <LiveField
            label="Items at once"
            placeholder={`${FLOW_LIMITS.concurrencyDefault}`}
            hint="Their requests can overtake each other. Below Serializable, so can their puts."
            value={node.concurrency}
            check={(text) => countError(text, 2, FLOW_LIMITS.concurrencyMax)}
            onChange={(text = '') =>
              changeOptions(node, 'items at once', { concurrency: countOf(text) })
            }
          />
        )}
        {form.onlyNew === undefined && (
          <LiveField
            label="Items are told apart by"
            placeholder="their place in the list"
            hint="A field such as id, or a dot for the item itself. Idempotency keys then follow it, even if the list changes."
            value={keyBy}
            onChange={(path) =>
              isKeyedByList
                ? edit({ ...form, keyBy: path }, 'typed')
                : changeOptions(node, 'item’s key', { eachKey: path })
            }
          />
        )}
      </MoreRow>
    </>
  );
}

export function EachPanel(props: PanelProps<'each'>) {
  const { card, form, shown, preview, edit } = props;
  const { items, length } = preview ?? {};
  const staying = stayingOf(items);
  const untested = items?.find(({ error }) => error !== undefined);
  const place = Math.min(preview?.shown ?? 0, staying.length - 1);
  const item = staying[place];
  const steps = item ?? (items === undefined ? preview?.standIn : undefined);
  const verbs = [...new Set(card.row.flatMap(({ kind }) => VERBS[kind] ?? []))];
  const keyBy = form.keyBy ?? card.node.eachKey;
  const name = keyBy && memberAt(item?.item, keyBy.split('.').filter(Boolean));
  // The table of the shown run then has that run's items.
  const hasRun = useNodeRun(card.node.id)?.items !== undefined;
  const hasOwnError = item !== undefined && preview?.error?.at?.[0] !== 'conditions';
  const foot = (
    <ExampleFoot
      title={verbs.length === 0 ? 'It will go through' : `It will ${namesText(verbs)}`}
      note={item && `for ${typeof name === 'string' && name !== '' ? name : `item ${place + 1}`}`}

      form={shown}
      preview={
        preview && hasOwnError && [...item.row.values()].some(({ error }) => error)
          ? { ...preview, error: undefined }
          : preview
      }
    >
      {item !== undefined && card.row.length === 0 && (
        <Pieces card={card.id} pieces={jsonPieces(item.item, { $item: '' })} />
      )}
      {item === undefined && preview?.error === undefined && (
        <div>
          <i>{items === undefined ? 'The example does not know the list.' : 'No item stays.'}</i>
        </div>
      )}
      {steps !== undefined && <Steps card={card} item={steps} />}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot} last={<LastRows {...props} />}>
      <LabelledRow label="List">
        <FormSlot
          at={['list']}
          label="List"
          mode="value"
          placeholder="A field that holds a list"
          takes={(chip) => isFieldChip(chip) && !('$item' in chip)}
          value={form.list}
          onEdit={(list, how) => edit({ ...form, list }, how)}
        />
      </LabelledRow>
      <OnlyNewRows {...props} />
      <ConditionRows
        title="Only those where"
        needsOne={false}
        tested={(item ?? items?.[0])?.conditions}
        value={form}
        onEdit={(next, how) => edit({ ...form, ...next }, how)}
      />
      {untested?.error !== undefined && (
        <PanelNotice>
          An item fails before it can run. {readable(untested.error.message)}
        </PanelNotice>
      )}
      {untested === undefined &&
        form.conditions.length > 0 &&
        card.node.continueOnError === true && (
          <Hint>An item that the filter cannot test counts as failed.</Hint>
        )}
      {items !== undefined && items.length < (length ?? 0) && (
        <Hint>
          The example plays the first {items.length} of {length} items.
        </Hint>
      )}
      {!hasRun && items !== undefined && items.length > 0 && (
        <ItemTable
          items={items}
          conditions={shown.conditions}
          shown={item}
          onShow={(at) => showItem(card.id, at)}
        />
      )}
    </FormBody>
  );
}
