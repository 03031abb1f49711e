/** The presenter's band below a run or the Lab. It leads the class to a place, asks, and invites. */
import type { LeadPlace, QuestionState } from '@stormglass/contract';
import { type ReactNode, useEffect, useState } from 'react';
import { useCommandKeys } from '../../ui/commands.ts';
import { TouchButton } from '../../ui/TouchButton.tsx';
import { numberOf } from '../AnswerGroup.tsx';
import { lead, openQuestion, setQuestionStatus, stopLeading } from '../class-actions.ts';
import { sendLead } from '../class-link.ts';
import { classStore, freeQuestionOf, useClass } from '../class-store.ts';
import { Dock } from '../Dock.tsx';
import { FormModal } from '../FormModal.tsx';
import { FreeQuestion } from '../FreeQuestion.tsx';
import { Invitation } from '../invite/Invitation.tsx';
import { useQuestionKeys } from './use-question-keys.ts';
import styles from './LeadDock.module.css';

interface LeadDockProps {
  readonly place: LeadPlace;
  /** The screen's own buttons. */
  readonly children?: ReactNode;
}

export function LeadDock({ place, children }: LeadDockProps) {
  const question = useClass(freeQuestionOf);
  const people = useClass((state) => state.people);
  const [dialog, setDialog] = useState<'ask' | 'invitation'>();
  const close = () => setDialog(undefined);
  useEffect(() => lead(place), [place]);
  useEffect(() => stopLeading, []);
  useQuestionKeys(question?.status);
  useCommandKeys({
    invitation: () => setDialog('invitation'),
    question: () =>
      question?.status === 'open' ? void setQuestionStatus('closed') : setDialog('ask'),
    'second-vote': () => void voteAgain(),
  });
  const { here = 0, aside = 0 } = people ?? {};
  return (
    <>
      {question === undefined ? (
        <Dock label="Presenting">
          <p className={styles['count']}>
            <b>{here - aside}</b> of {here} with you
          </p>
          {children}
          <TouchButton variant="plain" onClick={() => setDialog('ask')}>
            Ask a question <kbd>Q</kbd>
          </TouchButton>
          <TouchButton variant="plain" onClick={() => setDialog('invitation')}>
            Invitation <kbd>I</kbd>
          </TouchButton>
        </Dock>
      ) : (
        <FreeQuestion question={question} controls={<Controls question={question} here={here} />} />
      )}
      {dialog === 'ask' && <AskDialog onClose={close} />}
      {dialog === 'invitation' && <Invitation size="full" onClose={close} />}
    </>
  );
}

async function voteAgain(): Promise<void> {
  const question = freeQuestionOf(classStore.getState());
  if (question === undefined) return;
  if (question.status === 'open') await setQuestionStatus('closed');
  await setQuestionStatus('open');
}

function Controls({ question, here }: { readonly question: QuestionState; readonly here: number }) {
  const { status, answered, round } = question;
  return (
    <>
      <p>
        {status === 'open' && round > 1 && 'Talk to your neighbour. '}
        <b>{answered}</b> of {Math.max(here, answered)}. {status === 'closed' && 'Closed. '}
      </p>
      <TouchButton variant="plain" onClick={() => voteAgain()}>
        Second vote <kbd>T</kbd>
      </TouchButton>
      <TouchButton
        variant="primary"
        onClick={() => (status === 'shown' ? sendLead() : setQuestionStatus('shown'))}
      >
        {status === 'shown' ? 'Continue' : 'Reveal'}
      </TouchButton>
    </>
  );
}

const FIRST_ANSWERS = ['Yes', 'No', '', ''];

function AskDialog({ onClose }: { readonly onClose: () => void }) {
  const ask = (field: (name: string) => string) =>
    openQuestion({
      text: field('text'),
      answers: FIRST_ANSWERS.map((_, index) => field(`answer${index}`)).filter(
        (text) => text !== '',
      ),
    });
  return (
    <FormModal title="Ask the class" action="Ask" onSubmit={ask} onClose={onClose}>
      <label>
        Question
        <input name="text" required maxLength={1_000} autoComplete="off" />
      </label>
      {FIRST_ANSWERS.map((text, index) => (
        <label key={numberOf(index)}>
          Answer {numberOf(index)} {text === '' && '(optional)'}
          <input
            name={`answer${index}`}
            defaultValue={text}
            required={text !== ''}
            maxLength={300}
            autoComplete="off"
          />
        </label>
      ))}
    </FormModal>
  );
}
