/** The panel of a wait. */
import { FLOW_LIMITS, ORIGIN_PATTERN, type Wait } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useRun } from '../../base/backend/run-store.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import { ANSWERED } from '../../base/blocks/outcomes.ts';
import { openWaitsOf } from '../../base/run/waits/open-waits.ts';
import { OpenWaits } from '../../base/run/waits/OpenWaits.tsx';
import { asksQuestion, type WaitKind, waitKindOf } from '../../base/text/wait-outcomes.ts';
import { Select } from '../../base/ui/Select.tsx';
import { showNote } from '../canvas/interaction-store.ts';
import { edit } from '../edits/actions.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { answerError, answerOf, answerText } from '../flow-forms/answer-form.ts';
import { MoreRow } from '../panel/CommonRows.tsx';
import { LiveField } from '../panel-parts/LiveField.tsx';
import { Hint, LabelledRow, PanelBody, Section, Segments } from '../panel-parts/parts.tsx';
import { Port, PortSlot } from '../panel/Ports.tsx';
import { FieldColumn } from '../slots/FieldColumn.tsx';
import { lateCommands, lateLinesOf, waitCommands, withKind } from './wait-edits.ts';
import { WaitFoot } from './WaitFoot.tsx';
import { DurationFields } from './DurationFields.tsx';
import styles from './BlockPanels.module.css';

const KINDS = [
  { id: 'approval', label: 'Approval' },
  { id: 'choices', label: 'Choices' },
  { id: 'time', label: 'A time' },
  { id: 'value', label: 'A value' },
] as const;

/** No card has these names. */
const [NO_LINE, OPEN] = ['@none', '@open'];

const originsOf = (text = ''): string[] => text.split(/[\s,]+/u).filter((one) => one !== '');

const isAnswered = ({ outcomes }: Card): boolean =>
  outcomes.some(({ label }) => label === ANSWERED);

const isAsking = ({ node, outcomes }: Card): boolean =>
  asksQuestion(
    node,
    outcomes.map(({ output }) => output),
  );

type SetWait = (changed: Wait, typedInto?: string) => void;

function Length({
  label,
  timeoutMs,
  set,
}: {
  readonly label: string;
  readonly timeoutMs: number | undefined;
  readonly set: SetWait;
}) {
  return (
    <LabelledRow label={label} row="time">
      <DurationFields
        label={label}
        placeholder="a year"
        ms={timeoutMs}
        longest={{ ms: FLOW_LIMITS.waitMsMax, text: 'a year' }}
        onChange={(ms, isTyped) => set({ timeoutMs: ms }, isTyped ? 'time' : undefined)}
      />
    </LabelledRow>
  );
}

/** Where the run goes after the timeout. It is the line of *Timed out*. */
function Then({ card }: { readonly card: Card }) {
  const [backend, sketch] = [useBackend(), useSketch()];
  const [line] = lateLinesOf(sketch, card.id);
  const before = sketch.drawing.precedence.before(card.id);
  const others = sketch.drawing.cards.filter(({ id }) => id !== card.id && !before.has(id));
  const isOpen = card.outcomes.some((outcome) => outcome.isOpen);
  return (
    <LabelledRow label="Then">
      <Select
        label="After the timeout"
        isLabelHidden
        choices={[
          ...(isOpen ? [{ id: OPEN, label: 'Choose what happens' }] : []),
          {
            id: NO_LINE,
            label: isAsking(card)
              ? 'the run fails'
              : `it continues ${isAnswered(card) ? `at ${ANSWERED} ` : ''}with null`,
          },
          ...others.map(({ id }) => ({ id, label: `it continues at ${id}` })),
        ]}
        value={line?.to ?? (isOpen ? OPEN : NO_LINE)}
        onChange={(to) => {
          if (to === OPEN) return;
          const refusal = edit(backend, `Change the timeout of ${card.id}`, (now) =>
            lateCommands(now, card.id, to === NO_LINE ? undefined : to),
          );
          if (refusal !== undefined) showNote(refusal);
        }}
      />
    </LabelledRow>
  );
}

export function WaitPanel({ card }: { readonly card: Card }) {
  const backend = useBackend();
  const { id, node } = card;
  const { wait = {} } = node;
  // A wait for a time and one for a value without a prompt are stored alike.
  const [chosen, choose] = useState(waitKindOf(wait));
  const kind =
    wait.answer === undefined && (chosen === 'value' || isAnswered(card) || isAsking(card))
      ? 'value'
      : waitKindOf(wait);
  const isOpen = useRun((state) => openWaitsOf(state, id).length > 0);
  const set: SetWait = (changed, typedInto) =>
    void edit(
      backend,
      `Change ${id}`,
      (sketch) => waitCommands(sketch, id, changed),
      typedInto && `${id} ${typedInto}`,
    );
  function setKind(next: WaitKind) {
    choose(next);
    set(withKind(wait, next));
  }
  const lengthMax = FLOW_LIMITS.promptLengthMax;
  return (
    <PanelBody
      fields={<FieldColumn card={id} />}
      foot={<WaitFoot card={card} wait={wait} kind={kind} />}
    >
      {isOpen && (
        <Section title="Answer" note="The run waits here." row="answer">
          <OpenWaits node={id} />
        </Section>
      )}
      <div className={styles['form']}>
        <Segments label="It waits for" choices={KINDS} value={kind} onChange={setKind} />
        {kind !== 'time' && (
          <LabelledRow label="Asks" row="prompt">
            <LiveField
              label="Asks"
              isLabelHidden
              placeholder={kind === 'value' ? 'How much was paid?' : 'May this order continue?'}
              hint={
                wait.prompt?.includes('{')
                  ? 'This is only text. A field goes into Shows.'
                  : undefined
              }
              value={wait.prompt}
              check={(text) =>
                text.length > lengthMax ? `At most ${lengthMax} characters.` : undefined
              }
              onChange={(prompt) => {
                choose(kind);
                set({ prompt }, 'prompt');
              }}
            />
          </LabelledRow>
        )}
        {kind === 'choices' && (
          <LabelledRow label="Choices">
            <LiveField
              label="Choices"
              isLabelHidden
              hint="Separate them with commas. Each is an outcome."
              value={answerText(wait.answer)}
              check={answerError}
              onChange={(text) => text !== undefined && set({ answer: answerOf(text) }, 'choices')}
            />
          </LabelledRow>
        )}
        {kind !== 'time' && (
          <LabelledRow label="Shows" row="port:question">
            <PortSlot card={card} port="question" label="Shows" placeholder="A field, or nothing" />
          </LabelledRow>
        )}
        <Length label={kind === 'time' ? 'For' : 'Up to'} timeoutMs={wait.timeoutMs} set={set} />
        {kind !== 'time' && <Then card={card} />}
      </div>
      <MoreRow card={card} summary="Until a field’s time, CORS">
        <Port card={card} port="until" />
        <Hint>
          With a time such as 2027-01-04T08:00Z in <code>until</code>, the wait times out then.
        </Hint>
        <Port card={card} port="question" />
        <LiveField
          label="CORS origins"
          placeholder="https://shop.example, or *"
          hint="Scripts of these pages may call the wait’s link."
          value={wait.cors?.origins.join(', ')}
          check={(text) =>
            originsOf(text).every((origin) => ORIGIN_PATTERN.test(origin))
              ? undefined
              : 'Type origins such as https://shop.example, or *.'
          }
          onChange={(text) =>
            set({ cors: text === undefined ? undefined : { origins: originsOf(text) } }, 'cors')
          }
        />
      </MoreRow>
    </PanelBody>
  );
}
