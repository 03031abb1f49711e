/** The dialogs of a draft: a version conflict, publishing and discarding. */
import { useStore } from 'zustand';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { SideBySide } from '../../base/diff/SideBySide.tsx';
import { PublishDialog } from './PublishDialog.tsx';
import {
  type Choice,
  type ConflictQuestion,
  type DiscardQuestion,
  questionStore,
} from './question-store.ts';
import styles from '../../base/ui/Dialog.module.css';

interface Asking<Question> {
  readonly question: Question;
  readonly choose: (choice: Choice) => void;
}

function Conflict({ question: { name, mine, theirs }, choose }: Asking<ConflictQuestion>) {
  const isDeleted = theirs === undefined;
  return (
    <Dialog
      title={
        isDeleted ? `Somebody else deleted ${name}` : `The server has another version of ${name}`
      }
      isOpen
      isWide={!isDeleted}
      onClose={() => choose('cancel')}
      actions={
        <>
          <Button onPress={() => choose('cancel')}>Cancel</Button>
          {!isDeleted && <Button onPress={() => choose('take-theirs')}>Take the server’s</Button>}
          <Button variant="primary" onPress={() => choose('confirm')}>
            Keep mine
          </Button>
        </>
      }
    >
      {isDeleted ? (
        <p>Yours is still here. Publishing it creates {name} again.</p>
      ) : (
        <div className={styles['form']}>
          <p>
            Yours is a draft. If you publish it, the server’s version stays under Changes. To
            combine the two, cancel and edit yours.
          </p>
          <SideBySide
            sides={[
              { title: `On the server, version ${theirs.version}`, text: theirs.text },
              { title: 'Yours', text: mine },
            ]}
          />
        </div>
      )}
    </Dialog>
  );
}

function Discard({ question: { names, unpublished }, choose }: Asking<DiscardQuestion>) {
  return (
    <Dialog
      title="Discard the draft?"
      isOpen
      onClose={() => choose('cancel')}
      actions={
        <>
          <Button onPress={() => choose('cancel')}>Cancel</Button>
          <Button variant="danger" onPress={() => choose('confirm')}>
            Discard
          </Button>
        </>
      }
    >
      <p>
        Your changes to <strong>{names.join(', ')}</strong> are lost, and you see what is published.
        The runs of the draft keep their code.
        {unpublished.length > 0 &&
          ` These new functions are removed with their nodes: ${unpublished.join(', ')}.`}
      </p>
    </Dialog>
  );
}

export function Questions() {
  const pending = useStore(questionStore);
  if (pending === undefined) return null;
  const { question, choose } = pending;
  if (question.kind === 'publish') return <PublishDialog question={question} choose={choose} />;
  return question.kind === 'conflict' ? (
    <Conflict question={question} choose={choose} />
  ) : (
    <Discard question={question} choose={choose} />
  );
}
