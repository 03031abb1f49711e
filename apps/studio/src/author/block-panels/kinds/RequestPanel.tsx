/** The panel of *HTTP request*. */
import { X } from 'lucide-react';
import {
  type ClipboardEvent,
  type SyntheticEvent,
  useEffect,
  useEffectEvent,
  useState,
} from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../../base/backend/backend.ts';
import type { Card } from '../../../base/blocks/drawing.ts';
import { useOpenDocument } from '../../../base/document/document-store.ts';
import { textPartsOf, textValue } from '../../../base/document/form-values.ts';
import type { FormOf } from '../../../base/document/forms.ts';
import { mockId, runFormStore } from '../../../base/document/run-form-store.ts';
import { useNodeRun } from '../../../base/document/use-node-run.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { shortcutLetterOf } from '../../../base/ui/commands.ts';
import { Select } from '../../../base/ui/Select.tsx';
import { getSketch } from '../../drawing/use-drawing.ts';
import { AllowHost } from '../AllowHost.tsx';
import { isCurl, urlOf } from '../../library/pasted-text.ts';
import { hostOf } from '../../library/request-hosts.ts';
import { Line, PanelNotice } from '../../panel-parts/parts.tsx';
import { type Edit, FormSlot } from '../../slots/FormSlot.tsx';
import { declineToken } from '../../pasting/held-tokens.ts';
import { isSame } from '../../slots/slot-text.ts';
import { AnswerRow } from '../AnswerRow.tsx';
import { OperationLines } from '../PreviewLines.tsx';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { BodyRows, HeaderRows } from '../MessageRows.tsx';
import { pasteCurl, type Pasted, pastedStore, withHeldTokens } from '../../pasting/paste-curl.ts';
import { SecretNotices, SecretOffers } from '../SecretNotices.tsx';
import { tokensIn } from '../../pasting/tokens.ts';
import { readable } from '../../../base/blocks/preview.ts';
import { AnswerRuleRows } from './AnswerRuleRows.tsx';
import { PagesRows, RarePagesRows } from './PagesRows.tsx';
import styles from '../BlockPanels.module.css';

type Request = FormOf<'request'>;

const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/** A search often takes its terms, and its cursor, in the body of a POST. */
const canPage = ({ method }: Pick<Request, 'method'>) => method === 'GET' || method === 'POST';

function Differences({ pasted }: { readonly pasted: Pasted }) {
  const [isShown, setShown] = useState(false);
  if ('refusal' in pasted)
    return (
      <PanelNotice asks>
        <b role="alert">The command was not accepted.</b> {pasted.refusal}
      </PanelNotice>
    );
  const notes = pasted.notes.filter((note) => isShown || !pasted.usual.includes(note));
  return (
    <PanelNotice>
      {' '}
      <section aria-label="What differs from your command" className={styles['differences']}>
        <header>
          <b>What differs from your command</b>
          <Button variant="link" size="small" onPress={() => setShown(!isShown)}>
            {isShown
              ? 'Less'
              : `${notes.length === 0 ? 'Show' : 'And'} ${countText(pasted.usual.length, 'detail')}`}
          </Button>
          <IconButton
            label="Close what differs"
            onPress={() => pastedStore.setState({ pasted: undefined })}
          >
            <X size={14} aria-hidden />
          </IconButton>
        </header>
        {isShown && <pre>{pasted.command}</pre>}
        <ul>
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      </section>
    </PanelNotice>
  );
}

/** `post pay.example` has a method, and a URL that lacks its scheme. */
function withWholeUrl(form: Request): Request {
  const [first, ...rest] = textPartsOf(form.url) ?? [];
  if (typeof first !== 'string' || first.trim() === '') return form;
  const [, word = '', typed = ''] = /^\s*(?:([a-z]+)\s+(?=\S))?(.*)$/isu.exec(first) ?? [];
  const method = METHODS.find((candidate) => candidate === word.toUpperCase());
  const start = method === undefined ? first.trimStart() : typed;
  return {
    ...form,
    method: method ?? form.method,
    url: textValue([urlOf(rest.length === 0 ? start.trimEnd() : start), ...rest]),
  };
}

/** A failed attempt counts too, and a published block can be run by anybody. */
function useMayHaveSent({ id, node }: Card): boolean {
  const dag = useOpenDocument(({ name }) => name);
  const isTried = useStore(
    runFormStore,
    (forms) => forms.get(dag)?.attempts.has(mockId(id)) === true,
  );
  const isPublished = useOpenDocument(
    ({ saved }) => saved?.document.nodes.some((other) => other.id === node.id) === true,
  );
  const hasRun = useNodeRun(node.id) !== undefined;
  return isTried || isPublished || hasRun;
}

export function RequestPanel(props: PanelProps<'request'>) {
  const { card, form, shown, preview, note } = props;
  const backend = useBackend();
  const pasted = useStore(pastedStore, (state) =>
    state.pasted?.card === card.id ? state.pasted : undefined,
  );
  // What the form has at first, its author has decided on before.
  const acceptOwn = useEffectEvent(() =>
    tokensIn(form).forEach(({ value }) => declineToken(value)),
  );
  useEffect(() => acceptOwn(), []);

  const edit: Edit<Partial<Request>> = (change, how) => {
    const { pages, ...rest } = { ...form, ...change };
    const next = pages !== undefined && canPage(rest) ? { ...rest, pages } : rest;
    props.edit(how === undefined ? withHeldTokens(withWholeUrl(next)) : next, how);
  };
  function changeLater(change: (now: Request) => Request) {
    const now = getSketch(backend).card(card.id)?.form;
    if (now?.block === 'request') props.edit(change(now));
  }
  // A typed text is whole only when its slot is left. The change joins the typing, so undo keeps no token.
  function settle({ target }: SyntheticEvent) {
    const next = withHeldTokens(withWholeUrl(form));
    if (target instanceof Element && target.matches('[contenteditable]') && !isSame(next, form))
      props.edit(next, 'typed');
  }
  function paste(event: ClipboardEvent) {
    const text = event.clipboardData.getData('text/plain');
    if (
      !isCurl(text) ||
      !(event.target instanceof Node && event.currentTarget.contains(event.target))
    )
      return;
    event.preventDefault();
    void pasteCurl(backend, card.id, text);
  }

  const host = hostOf(form.url);
  const page = form.pages === undefined ? preview?.origin && preview.result : preview?.firstPage;
  const mayHaveSent = useMayHaveSent(card);
  const offers = <SecretOffers form={form} onChange={changeLater} />;
  const pagesRows = <PagesRows form={form} page={page} onEdit={edit} />;
  const more = (
    <>
      {pasted === undefined && tokensIn(form).length > 0 && offers}
      {form.pages && <RarePagesRows pages={form.pages} onEdit={edit} />}
      <AnswerRuleRows form={form} onEdit={edit} />
    </>
  );
  const foot = (
    <ExampleFoot
      title="It will send"
      note={note}
      action={preview?.origin === undefined && !mayHaveSent ? 'Nothing has been sent.' : undefined}
      form={shown}
      preview={preview}
      after={<AnswerRow card={card.id} form={form} preview={preview} />}
    >
      {preview?.operations.map((operation, at) =>
        at > 0 && operation.kind === 'request' ? (
          <div key={at}>
            <hr />
            <b>{operation.method}</b> {readable(operation.url)}{' '}
            {form.pages?.isInBody && `${readable(operation.body ?? '')} `}
            <i>is the next page</i>
          </div>
        ) : (
          <OperationLines key={at} card={card.id} form={shown} operation={operation} />
        ),
      )}
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot} more={more}>
      <div
        className={styles['form']}
        onPasteCapture={paste}
        onBlurCapture={settle}
        onKeyDownCapture={(event) => {
          // These keys may run or publish the draft. In the search of a field, Enter takes that.
          const isEnd = event.key === 'Enter' || shortcutLetterOf(event.nativeEvent) === 's';
          if (isEnd && event.currentTarget.querySelector('[role="combobox"]') === null)
            settle(event);
        }}
      >
        <SecretNotices form={form} onChange={changeLater} />
        {pasted !== undefined && offers}
        {pasted !== undefined && <Differences pasted={pasted} />}
        <Line>
          <Select
            label="Method"
            isLabelHidden
            choices={[...new Set([...METHODS, form.method])].map((id) => ({ id, label: id }))}
            value={form.method}
            onChange={(method) => edit({ method })}
          />
          <FormSlot
            at={['url']}
            label="URL"
            isUrl
            mode="text"
            placeholder="A URL, or paste a curl command"
            value={form.url}
            onEdit={(url, how) => edit({ url }, how)}
          />
        </Line>
        {host !== undefined && <AllowHost hosts={[host]} />}
        {form.method === 'GET' && pagesRows}
        <HeaderRows message={form} onEdit={edit} />
        {(form.body !== undefined || !/^(?:GET|HEAD)$/u.test(form.method)) && (
          <BodyRows message={form} onEdit={edit} />
        )}
        {form.method === 'POST' && pagesRows}
      </div>
    </FormBody>
  );
}
