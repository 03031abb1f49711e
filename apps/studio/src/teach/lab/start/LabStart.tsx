/** The Lab's start page: one race to lose right here, and the examples. */
import { type ReactNode, useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { labExamples, loadExample } from './examples.ts';
import { FirstRace } from './FirstRace.tsx';
import styles from './Start.module.css';

const modeTitles = { search: 'Break it', compare: 'Compare', play: 'Play' };

/** `children` stand above the title, for a message about a link that did not open. */
export function LabStart({ children }: { readonly children?: ReactNode }) {
  const [failedTitle, setFailedTitle] = useState<string>();
  return (
    <main className={styles['start']}>
      {children}
      <div>
        <h2 className={styles['title']}>Same code. Another order. Break it.</h2>
        <p className={styles['lead']}>
          A whole cluster runs in this page, and nothing happens until you say so.
        </p>
      </div>
      <FirstRace />
      <h2 className={styles['section']}>More to break</h2>
      {failedTitle !== undefined && (
        <Notice tone="danger">
          {failedTitle} could not be loaded. Check the connection and reload.
        </Notice>
      )}
      <ul className={styles['examples']}>
        {labExamples.map((example) => (
          <li key={example.title}>
            <h3>{example.title}</h3>
            <p>{example.summary}</p>
            <div>
              {example.modes.map((mode) => (
                <Button
                  key={mode}
                  size="small"
                  aria-label={`${modeTitles[mode]}: ${example.title}`}
                  onPress={() =>
                    void loadExample(example, mode).catch(() => setFailedTitle(example.title))
                  }
                >
                  {modeTitles[mode]}
                </Button>
              ))}
            </div>
          </li>
        ))}
      </ul>
      <p className={styles['hint']}>
        To break your own program, open its DAG in the studio and choose Lab, or drop a saved file
        here.
      </p>
    </main>
  );
}
