/** The answers of an open wait as buttons, and the field for any other result. */
import { getWaits, resumeInvocation } from '@stormglass/client';
import type { AnswerableWait, OpenWait, WaitAnswer } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { type MouseEvent, type ReactNode, useId, useRef, useState } from 'react';
import { useBackend } from '../../backend/backend.ts';
import { reloadQueries, useRequest } from '../../backend/queries.ts';
import { runStoreOf } from '../../backend/run-store.ts';
import { useShowsActions } from '../../backend/use-rights.ts';
import { consequenceText, isPause } from '../../text/wait-texts.ts';
import { Button } from '../../ui/Button.tsx';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Field } from '../../ui/Field.tsx';
import { ANSWER_ICONS } from './answer-icons.tsx';
import styles from './Waits.module.css';

/** The wait with its answers and its link. A later wait of the same path has another `until`. */
function useAnswerableWait(invocation: InvocationId, { node, until }: OpenWait) {
  const backend = useBackend();
  const { value, problem } = useRequest(['waits', invocation, node, until], () =>
    getWaits(backend, invocation),
  );
  const wait: AnswerableWait | undefined = value?.open.find((one) => one.node === node);
  return { wait, isLoading: (value ?? problem) === undefined };
}

/** A note must not replace an answer that is itself the member `note`. */
const takesNote = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !('note' in value);

const withNote = (value: unknown, note: string): unknown =>
  note.trim() === '' || !takesNote(value) ? value : { ...value, note: note.trim() };

interface WaitAnswersProps {
  readonly invocation: InvocationId;
  readonly wait: OpenWait;
  /** Only the buttons, for a node or a row. */
  readonly isCompact?: boolean;
  /** Stands in place of compact buttons if the wait needs a typed result. */
  readonly otherwise?: ReactNode;
  /** Follows the consequence of an answer after which nothing runs. */
  readonly ifNothingRuns?: string | undefined;
  /** Ends the line of links. */
  readonly children?: ReactNode;
}

export function WaitAnswers(props: WaitAnswersProps) {
  const { invocation, wait, isCompact = false } = props;
  const backend = useBackend();
  const showsActions = useShowsActions();
  const id = useId();
  const { wait: loaded, isLoading } = useAnswerableWait(invocation, wait);
  const [extra, setExtra] = useState<'note' | 'json'>();
  const [note, setNote] = useState('');
  const [text, setText] = useState('');
  const [refusal, setRefusal] = useState<string>();
  const [isSending, setSending] = useState(false);
  // The second click of a double click would answer the next wait, whose buttons come to the same place.
  const clicks = useRef(0);
  const countClicks = ({ detail }: MouseEvent): void => {
    clicks.current = detail;
  };
  if (!showsActions || isLoading) return null;
  const answers = loaded?.answers ?? [];

  async function send(value: unknown) {
    if (isSending) return;
    setSending(true);
    const response = await resumeInvocation(backend, invocation, wait.node, value);
    setRefusal(response.ok ? undefined : response.problem.detail);
    if (response.ok)
      await Promise.all([runStoreOf(backend).reload(), isCompact || reloadQueries(backend)]);
    setSending(false);
  }

  function sendTyped() {
    if (isPause(wait)) return void send(null);
    if (text.trim() === '') return setRefusal('Type its result first.');
    try {
      return void send(JSON.parse(text));
    } catch {
      return setRefusal('This is not JSON. A string needs quotes, as in "yes".');
    }
  }

  function choose({ value }: WaitAnswer) {
    if (clicks.current < 2) void send(withNote(value, note));
    clicks.current = 0;
  }

  const buttonOf = (answer: WaitAnswer, at: number) => (
    <Button
      key={answer.label}
      variant={answer.label === 'Yes' ? 'primary' : 'outline'}
      size={isCompact ? 'small' : 'large'}
      {...(!isCompact && { 'aria-describedby': `${id}-${at}` })}
      needs="operate"
      onPress={() => choose(answer)}
    >
      {ANSWER_ICONS.get(answer.label)}
      <span className="ellipsis">{answer.label}</span>
    </Button>
  );
  const alert = refusal !== undefined && (
    <p role="alert" className={styles['refusal']}>
      {refusal}
    </p>
  );
  if (isCompact) {
    return answers.length === 0 ? (
      props.otherwise
    ) : (
      <div className={styles['compact']} onMouseDownCapture={countClicks}>
        {answers.map(buttonOf)}
        {alert}
      </div>
    );
  }
  const linkTo = (target: typeof extra, label: string) =>
    extra !== target && (
      <Button variant="link" needs="operate" onPress={() => setExtra(target)}>
        {label}
      </Button>
    );
  return (
    <div className={styles['waits']}>
      <div className={styles['answers']} onMouseDownCapture={countClicks}>
        {answers.map((answer, at) => (
          <div key={answer.label}>
            {buttonOf(answer, at)}
            <p id={`${id}-${at}`}>
              {consequenceText(answer)}{' '}
              {answer.runs.length + answer.mayRun.length === 0 && props.ifNothingRuns}
            </p>
          </div>
        ))}
      </div>
      {extra === 'note' && (
        <Field label="Note, sent with your answer" value={note} onChange={setNote} />
      )}
      {(answers.length === 0 || extra === 'json') && (
        <div className={styles['form']}>
          {!isPause(wait) && (
            <Field label="Its result, as JSON" isMono rows={1} value={text} onChange={setText} />
          )}
          <Button
            variant={answers.length === 0 ? 'primary' : 'outline'}
            needs="operate"
            onPress={sendTyped}
          >
            Resume
          </Button>
        </div>
      )}
      {alert}
      {loaded?.link !== undefined && !isPause(wait) && (
        <>
          <p className={styles['quiet']}>
            <strong>Or let somebody else answer.</strong> Whoever has the link can answer once.
          </p>
          <div className={styles['link']}>
            <input readOnly aria-label="Link to answer" value={loaded.link} />
            <CopyButton text={loaded.link} label="Copy link" isLabelShown />
          </div>
        </>
      )}
      <div className={styles['links']}>
        {takesNote(answers[0]?.value) && linkTo('note', 'Add a note')}
        {answers.length > 0 && linkTo('json', 'Answer with JSON')}
        <span>{props.children}</span>
      </div>
    </div>
  );
}
