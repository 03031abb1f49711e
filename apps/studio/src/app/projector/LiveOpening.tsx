/** Live's headline while the slide's code loads, so that the projector does not go blank. */
import styles from './LiveOpening.module.css';

/** The headline until the first figures answer it. */
export const LIVE_QUESTION = 'How many reads never leave their worker?';

export const LiveOpening = () => (
  <main className={styles['opening']} aria-busy>
    <h1>{LIVE_QUESTION}</h1>
  </main>
);
