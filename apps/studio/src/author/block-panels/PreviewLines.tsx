/** The lines of a preview, which show what a block does with the example. */
import { parseJsonText } from '@stormglass/core';
import { Check, X } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import {
  type Chip,
  chipsOf,
  type FormValue,
  isFieldChip,
} from '../../base/document/form-values.ts';
import type { Condition, Form, FormOf } from '../../base/document/forms.ts';
import { useIsPointed } from '../example/pointed-store.ts';
import {
  type PreviewOperation,
  readable,
  RUN_KEY,
  type SentRequest,
  type TestedCondition,
} from '../../base/blocks/preview.ts';
import { useCardFields } from '../slots/card-fields.ts';
import { pointField } from '../example/field-drag.ts';
import { isEmpty, rowsOf } from '../drawing/row-edits.ts';
import { TESTS } from './ConditionRows.tsx';
import { jsonPieces, pairPieces, type Piece, textPieces } from './tinting.ts';
import chips from '../slots/Chips.module.css';
import styles from './BlockPanels.module.css';

/** Scrolls only the preview, and only while the pointer is elsewhere. */
function reveal(value: HTMLElement | null): void {
  const box = value?.closest('[data-deep]:not(:hover)');
  if (!value || !box) return;
  const [own, outer] = [value.getBoundingClientRect(), box.getBoundingClientRect()];
  if (own.top < outer.top || own.bottom > outer.bottom)
    box.scrollBy(0, own.top - (outer.top + outer.bottom) / 2);
}

function Filled({
  card,
  chip,
  text,
}: {
  readonly card: string;
  readonly chip: Chip;
  readonly text: string;
}) {
  const { tone, title } = useCardFields(card).about(chip);
  const { onPointerEnter, onPointerLeave } = pointField(chip);
  const isLit = useIsPointed(chip);
  return (
    <span
      className={chips['filled']}
      data-kind={tone}
      ref={isLit ? reveal : null}
      data-lit={isLit}
      title={title}
      {...{ onPointerEnter, onPointerLeave }}
    >
      {text}
    </span>
  );
}

export const Pieces = ({
  card,
  pieces,
}: {
  readonly card: string;
  readonly pieces: readonly Piece[];
}) =>
  pieces.map(({ text, chip }, at) =>
    chip === undefined ? text : <Filled key={at} card={card} chip={chip} text={text} />,
  );

/** A line of a preview with a quiet label in a column of its own, such as `stored 5`. */
export const LabelledLine = ({
  label,
  children,
}: {
  readonly label: string;
  readonly children: ReactNode;
}) => (
  <div className={styles['labelledLine']}>
    <i>{label} </i>
    <span>{children}</span>
  </div>
);

interface MessageProps {
  readonly card: string;
  readonly form: Partial<Record<'headers' | 'body', FormValue | undefined>> | undefined;
}

/** The block encodes a user and a password itself, and a secret's name would be lost in that. */
function decodedBasic(text: string): string | undefined {
  const [, encoded] = /^Basic ((?:[\w+/]{4})*(?:[\w+/]{2}==|[\w+/]{3}=)?)$/u.exec(text) ?? [];
  const decoded = encoded === undefined || encoded.includes('_') ? '' : atob(encoded);
  return readable(decoded) === decoded ? undefined : `Basic ${decoded}`;
}

/** The block's own, which goes without saying. */
const isDefaultType = (name: string, text: string): boolean =>
  name === 'content-type' && text === 'application/json';

const capitalized = (name: string): string =>
  name.replaceAll(/\b[a-z]/gu, (one) => one.toUpperCase());

export function HeaderLines({ card, form, headers }: MessageProps & Pick<SentRequest, 'headers'>) {
  const rows = rowsOf(form?.headers);
  const placeOf = (name: string) =>
    rows.findIndex(([own]) => own.toLowerCase() === name.toLowerCase());
  return headers

    .toSorted(([a], [b]) => (placeOf(a) >>> 0) - (placeOf(b) >>> 0))
    .map(([name, text]) => {
      const [own = capitalized(name), value] = rows[placeOf(name)] ?? [];
      const decoded = decodedBasic(text);
      return (
        <div key={name}>
          <i>{own}: </i>
          {value === undefined && text.startsWith(RUN_KEY) ? (
            <i>{readable(text)}</i>
          ) : (
            <Pieces card={card} pieces={textPieces(decoded ?? text, value)} />
          )}
          {decoded !== undefined && <i> in base64</i>}
        </div>
      );
    });
}

function bodyPieces({ headers, body = '' }: SentRequest, value: FormValue | undefined): Piece[] {
  const type = headers.find(([name]) => name === 'content-type')?.[1] ?? 'multipart';
  const parsed = /json/iu.test(type) ? parseJsonText(body) : undefined;
  if (parsed?.ok === true) return jsonPieces(parsed.value, value);
  if (/urlencoded|multipart/iu.test(type))
    return pairPieces(body, value, /multipart/iu.test(type) ? '\n' : '&');
  return textPieces(body, value);
}

interface RequestProps {
  readonly card: string;
  readonly form: FormOf<'request'> | undefined;
  readonly sent: SentRequest;
  readonly isBrief: boolean;
}

/** In a lower window, two headers would push the body out of the preview. */
const HIGH_PX = 800;

function RequestLines({ card, form, sent, isBrief }: RequestProps) {
  const [isUnfolded, setUnfolded] = useState(false);
  const { method, url, body } = sent;
  const all = sent.headers.filter(
    ([name, text]) => !isDefaultType(name, text) && !(isBrief && text.startsWith(RUN_KEY)),
  );
  const withFields = rowsOf(form?.headers).flatMap(([name, value]) =>
    chipsOf(value).some(isFieldChip) ? name.toLowerCase() : [],
  );
  const kept = all.filter(([name]) => withFields.includes(name));
  const count = all.length - kept.length;
  const isFolded = !isUnfolded && body !== undefined && count > (innerHeight < HIGH_PX ? 1 : 3);
  return (
    <>
      <div>
        <b>{method}</b> <Pieces card={card} pieces={textPieces(url, form?.url)} />{' '}
        {isFolded && (
          <button type="button" className={styles['folded']} onClick={() => setUnfolded(true)}>
            {count} {kept.length > 0 && 'more '}headers
          </button>
        )}
      </div>
      <HeaderLines card={card} form={form} headers={isFolded ? kept : all} />
      {body !== undefined && !isBrief && !isFolded && <hr />}
      {body !== undefined && (
        <div>
          <Pieces card={card} pieces={bodyPieces(sent, form?.body)} />
        </div>
      )}
    </>
  );
}

export function answerWords(answer: unknown): string | undefined {
  if (typeof answer !== 'object' || answer === null) return undefined;
  if ('ok' in answer && typeof answer.ok === 'boolean') return answer.ok ? 'Yes' : 'No';
  return 'choice' in answer && typeof answer.choice === 'string' ? answer.choice : undefined;
}

interface OperationProps {
  readonly card: string;
  readonly form: Form | undefined;
  readonly operation: PreviewOperation;
  /** It stands among those of other blocks, so a line only parts two blocks. */
  readonly isBrief?: boolean;
}

export function OperationLines({ card, form, operation, isBrief = false }: OperationProps) {
  const show = (pieces: readonly Piece[]) => <Pieces card={card} pieces={pieces} />;
  if (operation.kind === 'request')
    return (
      <RequestLines
        card={card}
        form={form?.block === 'request' ? form : undefined}
        sent={operation}
        isBrief={isBrief}
      />
    );
  if (operation.kind === 'resume') {
    const own = form?.block === 'resume' ? form : undefined;
    if (operation.dag === '' || operation.wait === '')
      return (
        <div>
          <i>Choose a DAG and its wait.</i>
        </div>
      );
    // The foot asks for the name.
    if (own !== undefined && isEmpty(own.name)) return null;
    const words = answerWords(operation.answer);
    const isAll = words !== undefined && Object.keys(operation.answer ?? {}).length === 1;
    return (
      <div>
        <b>{words ?? 'A value'}</b> to {operation.dag}{' '}
        {show(textPieces(String(operation.name), own?.name))} at {operation.wait}
        {!isAll && <div>{show(jsonPieces(operation.answer, own?.answer))}</div>}
      </div>
    );
  }
  if (operation.kind === 'find') return null;
  const key = show(textPieces(operation.key, form && 'key' in form ? form.key : undefined));
  if (operation.kind === 'delete')
    return (
      <div>
        <b>Delete</b> {key} <i>{operation.stored === undefined ? 'has no value' : 'holds'}</i>{' '}
        {operation.stored !== undefined && show(jsonPieces(operation.stored, undefined))}
      </div>
    );
  if (operation.kind === 'merge')
    return (
      <div>
        <b>Merge</b> {show(jsonPieces(operation.offered, undefined))} into {key}
      </div>
    );
  // A merge reads its key only to check its kind.
  if (form?.block === 'merge') return null;
  const value = jsonPieces(operation.value, form?.block === 'put' ? form.value : undefined);
  const isLong = value.some(({ text }) => text.includes('\n'));
  return (
    <div>
      <b>{operation.kind === 'get' ? 'Get' : 'Put'}</b> {key} {operation.kind === 'get' ? '→' : '='}
      {isLong ? '\n' : ' '}
      {operation.kind === 'get' && (operation.value ?? undefined) === undefined ? (
        <i>nothing is there yet</i>
      ) : (
        show(value)
      )}
    </div>
  );
}

function Verdict({ holds }: { readonly holds: boolean | undefined }) {
  if (holds === undefined) return <i className={styles['verdict']}>?</i>;
  const Icon = holds ? Check : X;
  return (
    <Icon
      role="img"
      aria-label={holds ? 'holds' : 'does not hold'}
      className={styles['verdict']}
      data-holds={holds}
    />
  );
}

interface TestedProps {
  readonly card: string;
  readonly conditions: readonly Condition[];
  readonly tested: readonly TestedCondition[];
}

export const TestedLines = ({ card, conditions, tested }: TestedProps) =>
  tested.map(({ left, right, holds }, at) => {
    const condition = conditions[at];
    if (
      condition === undefined ||
      [condition.left, condition.right ?? null].some((one) => isEmpty(one))
    )
      return null;
    if (condition.right === undefined && (left ?? null) === null)
      return (
        <div key={at}>
          <Verdict holds={holds} /> It has no value, and so is empty.
        </div>
      );
    return (
      <div key={at}>
        <Verdict holds={holds} />{' '}
        <Pieces card={card} pieces={jsonPieces(left, condition.left, 1)} />{' '}
        {TESTS[condition.test].sign}{' '}
        {condition.right !== undefined && (
          <Pieces card={card} pieces={jsonPieces(right, condition.right, 1)} />
        )}
      </div>
    );
  });
