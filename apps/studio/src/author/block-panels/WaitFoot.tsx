/** The question that a wait will ask in the example, and the answer with which the example continues. */
import type { Wait } from '@stormglass/core';
import { useState } from 'react';
import type { Card } from '../../base/blocks/drawing.ts';
import { ANSWERED } from '../../base/blocks/outcomes.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { readTyped, typedText } from '../../base/run/form/invocation-form.ts';
import { ttlText } from '../../base/text/format-amount.ts';
import { namesText } from '../../base/text/phrases.ts';
import type { WaitKind } from '../../base/text/wait-outcomes.ts';
import { useDrawing } from '../drawing/use-drawing.ts';
import { setAnswer, usePreview } from '../example/example-store.ts';
import { isUnknown, readable, TIMED_OUT } from '../../base/blocks/preview.ts';
import { LiveField } from '../panel-parts/LiveField.tsx';
import { Hint, PreviewFoot, Segments } from '../panel-parts/parts.tsx';
import { shortText } from '../slots/field-texts.ts';
import { answerWords } from './PreviewLines.tsx';
import styles from './BlockPanels.module.css';

const LATE = 'Timed out';

const questionText = (question: unknown): string =>
  isRecord(question)
    ? Object.entries(question)
        .map(([name, one]) => `${name} ${typeof one === 'string' ? readable(one) : shortText(one)}`)
        .join(' · ')
    : shortText(question);

function ExampleValue({ card }: { readonly card: string }) {
  const preview = usePreview().cards.get(card);
  const isLate = preview?.isTimedOut === true;
  const given =
    isLate || preview?.origin === undefined || isUnknown(preview.result)
      ? undefined
      : preview.result;
  // A look at Timed out does not cost the typed value.
  const [kept, keep] = useState<unknown>();
  return (
    <>
      <footer>
        Example
        <Segments
          label="The example’s outcome"
          choices={[ANSWERED, LATE].map((id) => ({ id, label: id }))}
          value={isLate ? LATE : ANSWERED}
          onChange={(id) => {
            keep(given);
            setAnswer(card, id === LATE ? TIMED_OUT : kept);
          }}
        />
      </footer>
      {!isLate && (
        <LiveField
          label="The example’s answer"
          isLabelHidden
          placeholder="JSON or text"
          value={given === undefined ? undefined : typedText(given)}
          onChange={(text = '') => {
            const typed = readTyped(text);
            setAnswer(card, 'value' in typed ? typed.value : undefined);
          }}
        />
      )}
    </>
  );
}

function ExampleAnswer({ card, wait }: { readonly card: string; readonly wait: Wait }) {
  const preview = usePreview().cards.get(card);
  const { answer } = wait;
  if (answer === undefined) return <ExampleValue key={card} card={card} />;
  const answers = new Map<string, unknown>([
    ...(answer === 'yes-no'
      ? ([
          ['Yes', { ok: true }],
          ['No', { ok: false }],
        ] as const)
      : answer.map((choice) => [choice, { choice }] as const)),
    [LATE, TIMED_OUT],
  ]);
  return (
    <footer>
      Example
      <Segments
        label="The example’s answer"
        choices={Array.from(answers.keys(), (id) => ({ id, label: id }))}
        value={answerWords(preview?.result) ?? LATE}
        onChange={(id) => setAnswer(card, answers.get(id))}
      />
    </footer>
  );
}

interface WaitFootProps {
  readonly card: Card;
  readonly wait: Wait;
  readonly kind: WaitKind;
}

export function WaitFoot({ card: { id }, wait, kind }: WaitFootProps) {
  const [{ cards }, { precedence, start }] = [usePreview(), useDrawing()];
  const [question, until] = ['question', 'until'].map((port) => cards.get(id)?.ports.get(port));
  const keys = [...precedence.before(id)]
    .flatMap((one) => (cards.get(one)?.way === 'runs' ? (cards.get(one)?.operations ?? []) : []))
    .flatMap((operation) => (operation.kind === 'put' ? readable(operation.key) : []));
  const length = wait.timeoutMs === undefined ? 'a year' : ttlText(wait.timeoutMs);
  return (
    <PreviewFoot
      title={kind === 'time' ? 'It will wait' : 'It will ask'}
      note={kind === 'time' || kind === 'value' ? undefined : 'whoever has the link'}
    >
      <div className={styles['asks']}>
        {kind === 'time' ? (
          <b>{until === undefined ? `For ${length}` : `Until ${shortText(until)}`}</b>
        ) : (
          <b>{wait.prompt ?? id}</b>
        )}
        {kind !== 'time' && question !== undefined && (
          <code className="ellipsis" title={questionText(question)}>
            {questionText(question)}
          </code>
        )}
        {kind !== 'time' && <ExampleAnswer card={id} wait={wait} />}
      </div>
      <Hint>
        {cards.get(id)?.way === 'skipped' && 'This example does not reach this node. '}
        {kind === 'value' && (
          <>
            It is answered by its link, or by a <i>Resume a run</i> block.{' '}
          </>
        )}
        {keys.length > 0 && (
          <>
            It first commits <code>{namesText(keys)}</code>.{' '}
            {kind === 'approval' && 'No does not undo that. '}
          </>
        )}
        {start.receiver !== undefined && (
          <>
            The caller gets <b>202</b>.
          </>
        )}
      </Hint>
    </PreviewFoot>
  );
}
