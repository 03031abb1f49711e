/** The Lab's start page: one race to lose right here, and a menu of further ones. */
import { ChevronDown } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { labExamples, loadExample } from './examples.ts';
import { FirstRace } from './FirstRace.tsx';
import styles from './Start.module.css';

const modeTitles = { search: 'Break it', compare: 'Compare', play: 'Play' };

const offers = labExamples.flatMap((example) =>
  example.modes.map((mode) => {
    const title = `${modeTitles[mode]}: ${example.title}`;
    return {
      id: title,
      title,
      hint: mode === example.modes[0] ? example.summary : undefined,
      example,
      mode,
    };
  }),
);

/** `children` stand above the title, for a message about a link that did not open. */
export function LabStart({ children }: { readonly children?: ReactNode }) {
  const [failedTitle, setFailedTitle] = useState<string>();
  function open(id: string) {
    const offer = offers.find((one) => one.id === id);
    if (offer === undefined) return;
    loadExample(offer.example, offer.mode).catch(() => setFailedTitle(offer.example.title));
  }
  return (
    <main className={styles['start']}>
      {children}
      <div className={styles['head']}>
        <div>
          <h2 className={styles['title']}>Same code. Another order. Break it.</h2>
          <p className={styles['lead']}>
            A whole cluster runs in this page, and nothing happens until you say so.
          </p>
        </div>{' '}
        <Menu label="More to break" items={offers} onChoose={open}>
          <Button>
            More to break <ChevronDown size={14} aria-hidden />
          </Button>
        </Menu>
      </div>
      <FirstRace />
      {failedTitle !== undefined && (
        <Notice tone="danger">
          {failedTitle} could not be loaded. Check the connection and reload.
        </Notice>
      )}
      <p className={styles['hint']}>
        To break your own program, open its DAG in the studio and choose Lab, or drop a saved file
        here.
      </p>
    </main>
  );
}
