/** Invite in the top bar, its key, and the first steps of a teacher whose class has not begun. */
import { QrCode } from 'lucide-react';
import { useEffect, useState } from 'react';
import { withBase } from '../../address/base-path.ts';
import { tabStorage } from '../../storage/safe-storage.ts';
import { useCommandKeys } from '../../ui/commands.ts';
import { TouchButton } from '../../ui/TouchButton.tsx';
import { useClass } from '../class-store.ts';
import { Dock } from '../Dock.tsx';
import { Modal } from '../Modal.tsx';
import { Invitation } from './Invitation.tsx';
import { InviteDialog } from './InviteDialog.tsx';
import styles from '../Pill.module.css';

const GUIDE_HIDDEN_AS = 'stormglass.guide-hidden';
const CLOSED_STORED_AS = 'stormglass.class-closed';

/** Loads the list of lessons, since this page may show something that has been deleted. */
function leaveClosedClass(): void {
  tabStorage.setItem(CLOSED_STORED_AS, 'true');
  location.replace(withBase('/learn'));
}

export function InviteButton() {
  const [shown, setShown] = useState<'dialog' | 'wall' | 'closed' | undefined>(() =>
    tabStorage.getItem(CLOSED_STORED_AS) === null ? undefined : 'closed',
  );
  useEffect(() => tabStorage.removeItem(CLOSED_STORED_AS), []);
  const here = useClass(({ people }) => people?.here ?? 0);
  const isBeforeClass = useClass(
    ({ status, lead }) => status === 'connected' && lead?.status !== 'leading',
  );
  const close = () => setShown(undefined);
  const showBig = () => setShown('wall');
  useCommandKeys({ invitation: showBig });
  return (
    <>
      <button type="button" className={styles['tool']} onClick={() => setShown('dialog')}>
        <QrCode size={16} aria-hidden />
        Invite {here > 0 && <span data-optional>· {here} here</span>}
      </button>
      {isBeforeClass && location.pathname.startsWith(withBase('/learn')) && (
        <Guide onShowBig={showBig} />
      )}
      {shown === 'dialog' && (
        <InviteDialog onShowBig={showBig} onClassClosed={leaveClosedClass} onClose={close} />
      )}
      {shown === 'wall' && <Invitation size="full" onClose={close} />}
      {shown === 'closed' && (
        <Modal title="The class is closed" onClose={close}>
          <p>
            Its people, answers, solutions and spaces are deleted. Stop or restart the server to
            purge their remains from its files. To begin a new class, press Invite.
          </p>
        </Modal>
      )}
    </>
  );
}

function Guide({ onShowBig }: { readonly onShowBig: () => void }) {
  const [isHidden, setHidden] = useState(tabStorage.getItem(GUIDE_HIDDEN_AS) !== null);
  const hide = () => {
    tabStorage.setItem(GUIDE_HIDDEN_AS, 'true');
    setHidden(true);
  };
  if (isHidden) return null;
  return (
    <Dock label="How to begin">
      <ol>
        <li>
          <kbd>I</kbd> puts the code on the wall.
        </li>
        <li>
          In a lesson, <kbd>Shift+P</kbd> presents: all phones follow.
        </li>
        <li>
          <kbd>Q</kbd> asks, <kbd>R</kbd> reveals.
        </li>
      </ol>
      <TouchButton variant="primary" onClick={onShowBig}>
        Show the code
      </TouchButton>
      <TouchButton variant="plain" onClick={hide}>
        Hide
      </TouchButton>
    </Dock>
  );
}
