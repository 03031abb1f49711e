/** Clears the wall on `B`. */
import { useState } from 'react';
import { useCommandKeys } from '../../ui/commands.ts';
import { Modal } from '../Modal.tsx';
import styles from './LeadDock.module.css';

export function Blank() {
  const [isBlank, setBlank] = useState(false);
  useCommandKeys({ blank: () => setBlank(true) });
  return (
    isBlank && (
      <Modal
        title="Blank"
        size="full"
        closingKeys={['KeyB', 'ArrowRight', 'PageDown']}
        onClose={() => setBlank(false)}
      >
        <div className={styles['blank']} tabIndex={-1} onClick={() => setBlank(false)} />
      </Modal>
    )
  );
}
