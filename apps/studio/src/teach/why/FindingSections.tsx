/** A run's lost updates and skews for the reason in Step. */
import type { InvocationId } from '@stormglass/core';
import { Link } from 'wouter';
import { runsAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Section } from '../../inspect/step/panel/Section.tsx';
import { SentenceView } from '../../inspect/step/SentenceView.tsx';
import { OpenBoth, OtherRun } from './FindingLinks.tsx';
import { sideBySideAddress } from './findings.ts';
import { loadFindings, type RunFindings } from './load-findings.ts';
import panel from '../../inspect/step/panel/Panel.module.css';
import styles from './Why.module.css';

function scopeText({ run, findings, compared }: RunFindings): string {
  const [skew] = run.marks?.['write-skew'] ?? [];
  if (skew !== undefined && findings.every(({ name }) => name !== 'Write skew'))
    return (
      `It missed a write of ${skew.key} by the run ${skew.other}, which also missed one of ` +
      'this run’s writes. Their traces are too long or incomplete to tell the story.'
    );
  const [torn] = run.marks?.['read-skew'] ?? [];
  if (torn !== undefined && findings.every(({ name }) => name !== 'Read skew'))
    return (
      `It saw only a part of what the run ${torn.other} committed: it read the new ` +
      `${torn.seen}, and the old ${torn.key}.`
    );
  if (compared === undefined) return 'Only a run that succeeded with a complete trace is judged.';
  const scope =
    `For write skew and read skew it was compared with ${countText(compared, 'run')} that ` +
    'ran at the same time.';
  return findings.length === 0
    ? `This run has no lost update, and no skew was found. ${scope}`
    : scope;
}

interface FindingSectionsProps {
  readonly invocation: InvocationId;
  /** The Lab can play the run. */
  readonly isPlayable: boolean;
}

export function FindingSections({ invocation, isPlayable }: FindingSectionsProps) {
  const backend = useBackend();
  const { value } = useRequest(['findings', invocation], () => loadFindings(backend, invocation));
  if (value === undefined) return null;
  const sections = value.findings.map((finding) => (
    <Section
      key={`${finding.name} ${finding.key}`}
      title={<span className={styles['name']}>{finding.name}</span>}
    >
      <div className={styles['short']}>
        <p className={panel['why']}>
          <SentenceView sentence={finding.story.title} />
        </p>
        <p>
          <SentenceView sentence={finding.story.ending} />{' '}
          <OtherRun finding={finding} opened={invocation} />
        </p>
        <p>{finding.remedy}</p>
        <div>
          {isPlayable && <OpenBoth finding={finding} />}
          {finding.writer && <Link href={sideBySideAddress(finding) ?? ''}>Side by side</Link>}
          {finding.name === 'Write skew' && (
            <Link href={runsAddress({ 'write-skew': 'true' })}>All runs with write skew</Link>
          )}
          {finding.name === 'Read skew' && (
            <Link href={runsAddress({ 'read-skew': 'true' })}>All runs with read skew</Link>
          )}
          {finding.name === 'Lost update' && (
            <Link href={runsAddress({ 'lost-update': 'true', wrote: finding.key })}>
              All that lost one
            </Link>
          )}
        </div>
      </div>
    </Section>
  ));
  return (
    <>
      {sections}
      <section>
        <small>{scopeText(value)}</small>
      </section>
    </>
  );
}
