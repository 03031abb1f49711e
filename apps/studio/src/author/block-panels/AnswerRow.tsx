/** Gives the example a service's answer: a pasted one, or that of the request itself. */
import { invokeFunction } from '@stormglass/client';
import { useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { type Chip, isFieldChip, type Reading } from '../../base/document/form-values.ts';
import {
  chipsInForm,
  FORM_FUNCTIONS,
  FORM_PORT,
  type FormOf,
  ITEM_PORT,
  mapFormChips,
} from '../../base/document/forms.ts';
import { readTyped } from '../../base/run/form/invocation-form.ts';
import { valueWithin } from '../../base/text/short-value.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { whileBusy } from '../../base/ui/busy.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { setAnswer } from '../example/example-store.ts';
import {
  type CardPreview,
  hasUnknown,
  readable,
  type SentRequest,
} from '../../base/blocks/preview.ts';
import { useCardFields } from '../slots/card-fields.ts';
import styles from './BlockPanels.module.css';

type Request = FormOf<'request'>;

const ORIGINS = { mock: 'Mocked: ', pasted: '', tried: '', run: 'In the last run: ' };
const ANSWER_LENGTH_MAX = 32;

function readingOf({ as, of, else: standIn, leaveOut, isList, mayBeEmpty }: Reading): Reading {
  return { as, of, else: standIn, leaveOut, isList, mayBeEmpty };
}

/** Runs the block's code on the server, with the example's values as the fields of an item. */
async function send(
  backend: Backend,
  card: string,
  form: Request,
  valueOf: (chip: Chip) => unknown,
): Promise<string | undefined> {
  const item: Record<string, unknown> = {};
  // The example needs only the first page.
  const own = mapFormChips({ ...form, pages: undefined }, (chip) => {
    const name = `field${Object.keys(item).length}`;
    if (!isFieldChip(chip) && !('$run' in chip && chip.$run !== 'key')) return chip;
    item[name] = valueOf(chip);
    return isFieldChip(chip) ? { ...readingOf(chip), $item: name } : { $item: name };
  });
  const { sourceOfCode } = await import('../library/block-sources.ts');
  const name = FORM_FUNCTIONS.request;
  const response = await invokeFunction(backend, name, {
    arguments: { [FORM_PORT]: own, [ITEM_PORT]: item },
    draft: { functions: [{ name, source: sourceOfCode('form-request') }] },
  });
  if (!response.ok) return response.problem.detail;
  setAnswer(card, response.value.result ?? null);
  return undefined;
}

function whyNot(form: Request, sent: SentRequest | undefined): string | undefined {
  const chips = chipsInForm(form);
  if (chips.some((chip) => '$token' in chip)) return 'First choose whether its token is a secret.';
  if (sent === undefined) return 'The example cannot make this request yet.';
  if (chips.some((chip) => '$link' in chip))
    return 'Only a run can create a wait’s link. Paste an answer, or run the DAG.';
  return hasUnknown(sent) ? 'The example does not know all the values of this request.' : undefined;
}

function PasteAnswer({
  card,
  known,
  onClose,
}: {
  readonly card: string;
  readonly known: unknown;
  readonly onClose: () => void;
}) {
  const [text, setText] = useState(JSON.stringify(known, undefined, 2) ?? '');
  async function keep() {
    const typed = readTyped(text);
    if (typed.kind === 'refused') return typed.reason;
    if (typed.kind === 'text' && /^\s*[[{]/u.test(text))
      return 'This looks like JSON, but it is not valid. Look for a missing quote, comma or bracket.';
    setAnswer(card, typed.kind === 'empty' ? undefined : 'value' in typed ? typed.value : text);
    return undefined;
  }
  return (
    <ActionDialog title={`An answer for ${card}`} action="Use it" perform={keep} onClose={onClose}>
      <Field
        label="The body of the answer"
        hint="JSON or text, such as the sample in the service’s manual. It stays in this browser."
        isMono
        autoFocus
        isSelectedAtFirst
        rows={10}
        value={text}
        onChange={setText}
      />
    </ActionDialog>
  );
}

interface AnswerRowProps {
  readonly card: string;
  readonly form: Request;
  readonly preview: CardPreview | undefined;
}

export function AnswerRow({ card, form, preview }: AnswerRowProps) {
  const backend = useBackend();
  const { about } = useCardFields(card);
  const [dialog, setDialog] = useState<'paste' | 'send'>();
  const [refusal, setRefusal] = useState<{
    readonly form: Request;
    readonly text: string | undefined;
  }>();
  const sent = preview?.operations.find((operation) => operation.kind === 'request');
  const isSafe = /^(?:GET|HEAD)$/u.test(form.method);
  const perform = () => whileBusy(send(backend, card, form, (chip) => about(chip).value));
  function press() {
    const text = whyNot(form, sent);
    setRefusal({ form, text });
    if (text !== undefined) return;
    if (isSafe) void perform().then((reason) => setRefusal({ form, text: reason }));
    else setDialog('send');
  }
  const origin = preview?.origin;
  const reason = refusal?.form === form ? refusal.text : undefined;
  return (
    <div className={styles['answer']}>
      <b>Its answer</b>
      <span role="status" className={reason === undefined ? undefined : styles['error']}>
        {reason ??
          (origin === undefined ? (
            'gives the next blocks their fields.'
          ) : (
            <>
              {ORIGINS[origin]}
              <code>
                {valueWithin(
                  JSON.stringify(preview?.firstPage ?? preview?.result) ?? '',
                  ANSWER_LENGTH_MAX,
                )}
              </code>
            </>
          ))}
      </span>
      <Button onPress={() => setDialog('paste')}>Paste an answer</Button>
      <Button onPress={press}>{isSafe ? 'Send it' : 'Send it…'}</Button>
      {dialog === 'paste' && (
        <PasteAnswer
          card={card}
          known={form.pages === undefined ? origin && preview?.result : preview?.firstPage}
          onClose={() => setDialog(undefined)}
        />
      )}
      {dialog === 'send' && (
        <ActionDialog
          title="Send this request?"
          action="Send it"
          perform={perform}
          onClose={() => setDialog(undefined)}
        >
          <p>
            <code>
              {form.method} {readable(sent?.url ?? '')}
            </code>{' '}
            is sent now, with the example’s values. The service will act on it.
          </p>
        </ActionDialog>
      )}
    </div>
  );
}
