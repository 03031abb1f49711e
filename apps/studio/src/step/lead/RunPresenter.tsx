/** Leads the class through the run that Step presents, with questions, the invitation and a blank wall. */
import type { LeadPlace, QuestionState } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { letterOf } from '../../class/AnswerGroup.tsx';
import { useBackend } from '../../backend/backend.ts';
import { lead, openQuestion, setQuestionStatus, stopLeading } from '../../class/class-actions.ts';
import { classStore, freeQuestionOf, useClass } from '../../class/class-store.ts';
import { Dock } from '../../class/Dock.tsx';
import { FormModal } from '../../class/FormModal.tsx';
import { FreeQuestion } from '../../class/FreeQuestion.tsx';
import { Invitation } from '../../class/invite/Invitation.tsx';
import { Modal } from '../../class/Modal.tsx';
import { useCommandKeys } from '../../ui/commands.ts';
import { TouchButton } from '../../ui/TouchButton.tsx';
import type { SteppedRun } from '../use-stepped-run.ts';
import { UnreadableRun } from './UnreadableRun.tsx';
import styles from './RunPresenter.module.css';

interface RunPresenterProps extends Pick<LeadPlace, 't' | 'a' | 'b' | 'selected'> {
  readonly run: SteppedRun;
  readonly followed: string | undefined;
}

export function RunPresenter(props: RunPresenterProps) {
  const ownSpace = useClass(({ me }) => me?.space ?? 'main');
  const space = useBackend().space ?? ownSpace;
  const [isBlank, setBlank] = useState(false);
  useCommandKeys({ blank: () => setBlank(true) });
  return (
    <>
      {space === 'class' ? (
        <Leading {...props} />
      ) : (
        <UnreadableRun space={space} record={props.run.status} />
      )}
      {isBlank && (
        <Modal
          title="Blank"
          size="full"
          closingKeys={['KeyB', 'ArrowRight', 'PageDown']}
          onClose={() => setBlank(false)}
        >
          <div className={styles['blank']} tabIndex={-1} onClick={() => setBlank(false)} />
        </Modal>
      )}
    </>
  );
}

function subjectOf({ status }: SteppedRun): LeadPlace {
  if (status?.dag !== undefined) return { dag: { name: status.dag, version: status.dagVersion } };
  if (status?.function === undefined) return {};
  const version = status.functionVersions?.[status.ranAs ?? status.function];
  return { function: { name: status.function, version } };
}

function Leading({ run, t, followed, a, b, selected }: RunPresenterProps) {
  const question = useClass(freeQuestionOf);
  const people = useClass((state) => state.people);
  const [dialog, setDialog] = useState<'ask' | 'invitation'>();
  const close = () => setDialog(undefined);
  useEffect(() => {
    lead({
      space: 'class',
      ...subjectOf(run),
      run: run.trace.invocation,
      t,
      key: followed,
      a,
      b,
      selected,
    });
  }, [run, t, followed, a, b, selected]);
  useEffect(() => stopLeading, []);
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
        {status === 'shown' ? '→ goes on.' : 'R reveals.'}
      </p>
      <TouchButton variant="plain" onClick={() => void voteAgain()}>
        Second vote <kbd>T</kbd>
      </TouchButton>
      {status !== 'shown' && (
        <TouchButton variant="plain" onClick={() => void setQuestionStatus('shown')}>
          Reveal <kbd>R</kbd>
        </TouchButton>
      )}
    </>
  );
}

const FIRST_ANSWERS = ['Yes', 'No', '', ''];

function AskDialog({ onClose }: { readonly onClose: () => void }) {
  const ask = (field: (name: string) => string) =>
    openQuestion({
      text: field('text'),
      answers: FIRST_ANSWERS.map((_, index) => field(letterOf(index))).filter(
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
        <label key={letterOf(index)}>
          Answer {letterOf(index)} {text === '' && '(optional)'}
          <input
            name={letterOf(index)}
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
