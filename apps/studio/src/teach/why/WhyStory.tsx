/** The stories of a run's lost updates and skews, which its page shows at `/runs/:id/why`. */
import type { InvocationId } from '@stormglass/core';
import { Link } from 'wouter';
import { keyAddress, listedRunAddress, runsAddress } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { legendOf } from '../../base/clock-glyph/clock-entries.ts';
import { isTagged } from '../../base/clock-glyph/version-graph.ts';
import { type PictureWrite, VersionPicture } from '../../base/clock-glyph/VersionPicture.tsx';
import { RaceEvents } from '../lab/races/RaceEvents.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SentenceView } from '../../inspect/step/SentenceView.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { OpenBoth, OtherRun } from './FindingLinks.tsx';
import type { Finding } from './findings.ts';
import { loadFindings, type RunFindings } from './load-findings.ts';
import page from '../../base/page/Page.module.css';
import races from '../lab/races/Races.module.css';
import styles from './Why.module.css';

interface CardProps {
  readonly finding: Finding;
  readonly run: RunFindings['run'];
  readonly isFirst: boolean;
}

function explanationOf(writes: readonly PictureWrite[]): string {
  const versions = writes.map(({ version }) => version);
  return versions.some(isTagged)
    ? '@ names one write. Of two writes the later replaces the other, seen or not.'
    : `Each of the two writes is ahead in some column, so neither comes after the other. ${legendOf(versions)}`;
}

function FindingCard({ finding, run, isFirst }: CardProps) {
  const opened = run.invocation;
  const { name, story, remedy, key, writes = [] } = finding;
  const runs = story.runs.map((one) => ({
    ...one,
    label: one.name === opened ? 'this run' : 'the other run',
  }));
  return (
    <article className={races['race']} aria-label={`${name} of ${key}`}>
      <header>
        <p>
          <b>{name}</b> <OtherRun finding={finding} opened={opened} />
        </p>
        <h3>
          <SentenceView sentence={story.title} />
        </h3>
        <div className={races['buttons']}>
          <OpenBoth finding={finding} variant={isFirst ? 'primary' : undefined} />
        </div>
      </header>
      <div>
        <RaceEvents story={{ ...story, runs }} />
        <p>
          <SentenceView sentence={story.ending} />
        </p>
        {writes.length > 0 && (
          <section className={styles['picture']} aria-label="The two writes">
            <VersionPicture writes={writes} />
            <p className={page['quiet']}>{explanationOf(writes)}</p>
          </section>
        )}
      </div>
      <div>
        <p>{remedy}</p>
        <Link href={keyAddress(key)}>
          The versions of <code>{key}</code>
        </Link>
        <Link href={listedRunAddress(run, { t: 'live', key })}>Step along this key</Link>
        {name === 'Write skew' && (
          <Link href={runsAddress({ 'write-skew': 'true' })}>All runs with write skew</Link>
        )}
        {name === 'Lost update' && (
          <Link href={runsAddress({ 'lost-update': 'true', wrote: key })}>
            All runs that wrote it and lost an update
          </Link>
        )}
      </div>
    </article>
  );
}

function scopeText({ run, findings, compared }: RunFindings): string {
  const [skew] = run.marks?.['write-skew'] ?? [];
  if (skew !== undefined && findings.every(({ name }) => name !== 'Write skew'))
    return `It missed a write of ${skew.key} by the run ${skew.other}, which missed one of its own. Their traces are too long or incomplete to tell the story.`;
  if (compared === undefined) return 'Only a run that succeeded with a whole trace is judged.';
  const scope = `For write skew and read skew it was compared with ${countText(compared, 'run')} of the same time.`;
  return findings.length === 0 ? `It has no lost update, and no skew was found. ${scope}` : scope;
}

function Findings({ found }: { readonly found: RunFindings }) {
  const { key } = useAddressQuery();
  const { run, findings } = found;
  const sorted = findings.toSorted((a, b) => Number(b.key === key) - Number(a.key === key));
  return (
    <div className={styles['findings']}>
      {sorted.map((finding, at) => (
        <FindingCard
          key={`${finding.name} ${finding.key}`}
          finding={finding}
          run={run}
          isFirst={at === 0}
        />
      ))}
      <p className={findings.length === 0 ? page['empty'] : page['quiet']}>{scopeText(found)}</p>
    </div>
  );
}

export function WhyStory({ invocation }: { readonly invocation: InvocationId }) {
  const backend = useBackend();
  const { value, problem } = useRequest(['findings', invocation], () =>
    loadFindings(backend, invocation),
  );
  if (value !== undefined) return <Findings found={value} />;
  return problem === undefined ? (
    <p role="status" className={page['quiet']}>
      Comparing it with the runs of the same time…
    </p>
  ) : (
    <RetryNotice problem={problem} />
  );
}
