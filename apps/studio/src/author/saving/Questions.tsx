/** The dialogs that a save may need: a version conflict, or DAGs that would break. */
import { useStore } from 'zustand';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { renamedNames } from '../../base/document/renamed-names.ts';
import { countText } from '../../base/text/format-amount.ts';
import { SideBySide } from '../../base/diff/SideBySide.tsx';
import {
  type BreaksQuestion,
  type ConflictQuestion,
  questionStore,
  type SaveChoice,
} from './question-store.ts';
import styles from '../../base/ui/Dialog.module.css';

interface Asking<Question> {
  readonly question: Question;
  readonly choose: (choice: SaveChoice) => void;
}

function Conflict({ question: { name, mine, theirs }, choose }: Asking<ConflictQuestion>) {
  const isDeleted = theirs === undefined;
  return (
    <Dialog
      title={
        isDeleted
          ? `Somebody else has deleted ${name}`
          : `The server has another version of ${name}`
      }
      isOpen
      isWide={!isDeleted}
      onClose={() => choose('cancel')}
      actions={
        <>
          <Button onPress={() => choose('cancel')}>Cancel</Button>
          {!isDeleted && <Button onPress={() => choose('take-theirs')}>Take the server’s</Button>}
          <Button variant="primary" onPress={() => choose('save')}>
            Keep mine and save
          </Button>
        </>
      }
    >
      {isDeleted ? (
        <p>Yours is still here. Saving it creates {name} again.</p>
      ) : (
        <div className={styles['form']}>
          <p>
            Yours is not saved. If you keep it, the other stays under Versions. To combine the two,
            cancel and edit yours.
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

function Breaks({ question: { name, before, after, dags }, choose }: Asking<BreaksQuestion>) {
  const canFollow = renamedNames(before, after).size > 0;
  return (
    <Dialog
      title={`Saving ${name} breaks ${countText(dags.length, 'DAG')}`}
      isOpen
      onClose={() => choose('cancel')}
      actions={
        <>
          <Button onPress={() => choose('cancel')}>Cancel</Button>
          <Button variant="danger" onPress={() => choose('save')}>
            Save anyway
          </Button>
          {canFollow && (
            <Button variant="primary" onPress={() => choose('save-and-update')}>
              Save and update
            </Button>
          )}
        </>
      }
    >
      <div className={styles['form']}>
        <p>
          Its parameters change from <code>({before.join(', ')})</code> to{' '}
          <code>({after.join(', ')})</code>. That no longer fits <strong>{dags.join(', ')}</strong>.
        </p>
        {canFollow && (
          <p>
            Updating moves the connections there to the new names. Programs that pass arguments by
            the old names have to be changed by hand.
          </p>
        )}
      </div>
    </Dialog>
  );
}

export function Questions() {
  const pending = useStore(questionStore);
  if (pending === undefined) return null;
  const { question, choose } = pending;
  return question.kind === 'conflict' ? (
    <Conflict question={question} choose={choose} />
  ) : (
    <Breaks question={question} choose={choose} />
  );
}
