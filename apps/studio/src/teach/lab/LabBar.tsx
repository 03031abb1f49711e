/** The Lab's top bar: the experiment's name, the way back to where it came from, its code, and its link. */
import { use } from 'react';
import { BackendContext } from '../../base/backend/backend.ts';
import { BackLink, TopBar } from '../../base/page/TopBar.tsx';
import type { OpenLab } from './lab-store.ts';
import { MoreMenu } from './link/MoreMenu.tsx';
import { ShareButtons } from './link/ShareButtons.tsx';
import { SetupButton } from './setup/SetupButton.tsx';
import { ExampleMenu } from './start/ExampleMenu.tsx';
import styles from './Lab.module.css';

/** A replay comes from its run's page. */
const waysBack = (origin: OpenLab['origin'] | undefined) =>
  [
    ['lessonHref', 'the lesson'],
    ['editHref', origin?.stepHref === undefined ? 'Edit' : 'the run'],
    ['stepHref', 'Step'],
  ] as const;

export function LabBar({ open }: { readonly open: OpenLab | undefined }) {
  const hasServer = use(BackendContext) !== undefined;
  const { experiment, origin, isTrusted } = open ?? {};
  return (
    <TopBar
      section="Lab"
      title={experiment && <ExampleMenu name={experiment.dag.name} />}
      tabs={
        <p className={styles['provenance']}>
          <b>Lab</b> <span>A simulation in this page. It changes no data.</span>
        </p>
      }
      badge={false}
    >
      {hasServer &&
        waysBack(origin).map(
          ([field, words]) =>
            origin?.[field] !== undefined && (
              <BackLink key={field} href={origin[field]} to={words} />
            ),
        )}
      {experiment === undefined && <h1 className="visually-hidden">Lab</h1>}
      {isTrusted && <SetupButton isInBar />}
      {experiment && <ShareButtons experiment={experiment} />}
      <MoreMenu experiment={experiment} />
    </TopBar>
  );
}
