/** Gives the example a service's answer: a pasted one, or that of the request itself. */
import { canonicalJson } from '@stormglass/core';
import { useEffect, useRef, useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { documentStore } from '../../base/document/document-store.ts';
import { chipsInForm, type FormOf, type Pages } from '../../base/document/forms.ts';
import { followingCard, noteAttempts } from '../../base/document/run-form-store.ts';
import { readTyped } from '../../base/run/form/invocation-form.ts';
import { valueWithin } from '../../base/text/short-value.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { whileBusy } from '../../base/ui/busy.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { showNote } from '../canvas/interaction-store.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { changeForm } from '../edits/actions.ts';
import { setAnswer } from '../example/example-store.ts';
import {
  type CardPreview,
  hasUnknown,
  readable,
  type SentRequest,
} from '../../base/blocks/preview.ts';
import { useCardFields } from '../slots/card-fields.ts';
import { noteSentPage } from './first-pages.ts';
import { sendExample } from './send-example.ts';
import styles from './BlockPanels.module.css';

type Request = FormOf<'request'>;

const ORIGINS = { mock: 'Mocked: ', pasted: '', tried: '', run: 'In the last run: ' };
const ANSWER_LENGTH_MAX = 32;

/** The members that the editor derives from the node's options and chips do not count. */
const requestText = ({
  from: _from,
  ofCaller: _ofCaller,
  timeLimitMs: _limit,
  ...form
}: Request): string => canonicalJson(form);

function whyNot(form: Request, sent: SentRequest | undefined): string | undefined {
  const chips = chipsInForm(form);
  if (chips.some((chip) => '$token' in chip)) return 'First choose whether its token is a secret.';
  if (sent === undefined) return 'The example cannot make this request yet.';
  if (chips.some((chip) => '$link' in chip))
    return 'Only a run can create a wait’s link. Paste an answer, or run the DAG.';
  return hasUnknown(sent) ? 'The example does not know all the values of this request.' : undefined;
}

/** Stores what *Send it* has found out about the pages, unless the user has changed that setting since. */
function keepPages(backend: Backend, card: string, sent: Pages | undefined, found: Pages): void {
  const now = getSketch(backend).card(card)?.form;
  const isAsSent = (pages: Pages | undefined) =>
    canonicalJson(pages ?? null) === canonicalJson(sent ?? null);
  if (now?.block === 'request' && isAsSent(now.pages) && !isAsSent(found))
    void changeForm(backend, card, { ...now, pages: found }).then(
      (refusal) => refusal && showNote(refusal),
    );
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
  // `form` is the JSON of the form that was sent, since the reason holds only for that.
  const [refusal, setRefusal] = useState<{
    readonly form: string;
    readonly text: string | undefined;
  }>();
  const status = useRef<HTMLSpanElement>(null);
  const sent = preview?.operations.find((operation) => operation.kind === 'request');
  const isSafe = /^(?:GET|HEAD)$/u.test(form.method);
  async function perform(): Promise<string | undefined> {
    const dag = documentStore.getState().name;
    noteAttempts(dag, [card]);
    // Meanwhile the panel may close, which gives a new block its name, and another DAG may open.
    const [{ page, pages, problem }, id] = await whileBusy(
      followingCard(
        dag,
        card,
        sendExample(backend, form, (chip) => about(chip).value),
      ),
    );
    if (id === undefined) return problem;
    const isOpen = documentStore.getState().name === dag;
    if (isOpen && pages !== undefined) keepPages(backend, id, form.pages, pages);
    if (isOpen && problem !== undefined && status.current === null) showNote(`${id}: ${problem}`);
    setRefusal({ form: requestText({ ...form, pages: pages ?? form.pages }), text: problem });
    if (page === undefined) return problem;
    noteSentPage(dag, page);
    setAnswer(id, page.body, dag);
    return undefined;
  }
  function press() {
    const text = whyNot(form, sent);
    setRefusal({ form: requestText(form), text });
    if (text !== undefined) return;
    if (isSafe) void perform();
    else setDialog('send');
  }
  const origin = preview?.origin;
  const reason = refusal?.form === requestText(form) ? refusal.text : undefined;
  // Below a long request, the reason would lie beyond the panel's end.
  useEffect(() => {
    if (reason !== undefined) status.current?.scrollIntoView({ block: 'nearest' });
  }, [reason]);
  return (
    <div className={styles['answer']}>
      <b>Its answer</b>
      <span
        ref={status}
        role="status"
        className={reason === undefined ? undefined : styles['error']}
      >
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
            {form.pages && ' It is then sent again, for the first two pages.'}
          </p>
        </ActionDialog>
      )}
    </div>
  );
}
