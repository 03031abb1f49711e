/**
 * The Why tab of Step, the Lab and the editor: an event's value, the reason for it, and the version that
 * each place holds.
 */
import {
  describeCandidates,
  explainRead,
  explainSiblings,
  isScan,
  type Moment,
  type ReadRecord,
  stalenessOf,
} from '@stormglass/contract';
import { LWW_WRITER } from '@stormglass/core';
import { use } from 'react';
import { Link } from 'wouter';
import { BackendContext } from '../../../base/backend/backend.ts';
import { keyAddress } from '../../../base/address/addresses.ts';
import { wallTimeText } from '../../../base/clock-glyph/clock-entries.ts';
import { VersionTable } from '../../../base/clock-glyph/VersionTable.tsx';
import { wordsOf } from '../../../base/text/event-words.ts';
import { latticeRules } from '../../../base/text/merge-text.ts';
import { showVersionsOf } from '../../../base/run/marks/access-versions.ts';
import { InlineVector } from '../../../base/run/marks/AccessVersions.tsx';
import { Mark } from '../../../base/ui/Mark.tsx';
import type { Moves } from '../moves.ts';
import { type EventScene, markOf } from '../scene.ts';
import { actorOf, delayText } from '../step-sentence.ts';
import { Holders } from './Holders.tsx';
import { LogLevel } from '../../../base/run/marks/LogLevel.tsx';
import { ReadDetails } from './ReadDetails.tsx';
import { RequestFacts } from './RequestFacts.tsx';
import { Section, Texts } from './Section.tsx';
import { type ShownValue, shownValuesOf } from './shown-values.ts';
import { Values } from './Values.tsx';
import styles from './Panel.module.css';

const LISTED_MAX = 12;

export type WhyMoves = Pick<Moves, 'compare' | 'follow'>;

interface WhyProps {
  readonly scene: EventScene;
  readonly moves: WhyMoves;
}

export function Why({ scene, moves }: WhyProps) {
  const { timeline, head, followed } = scene;
  const { record } = head;
  const key = head.key ?? followed;
  const values = shownValuesOf(timeline, head);
  const others = (timeline.steps[head.step] ?? []).filter(
    (one) => one !== head && one.key !== undefined,
  );
  return (
    <>
      {head.key === undefined ? (
        <Facts head={head} />
      ) : (
        <Access scene={scene} moves={moves} name={head.key} values={values} />
      )}
      {head.isDropped && (
        <Section title="Why it is dropped">
          <p className={styles['why']}>
            Its call fails, or a call that contains it fails. A failed call leaves nothing, so
            nobody else ever sees this write.
          </p>
        </Section>
      )}
      <Lost scene={scene} moves={moves} />
      {record.kind === 'cache.read' && (
        <Reason scene={scene} moves={moves} read={record} values={values} />
      )}
      {isScan(record) && record.keys.length > 0 && (
        <Section title="The keys that it found">
          {record.keys.map((found) => (
            <p key={found}>
              <code>{found}</code>
            </p>
          ))}
          {record.count > record.keys.length && <p>and {record.count - record.keys.length} more</p>}
        </Section>
      )}
      {key === undefined ? (
        !isScan(record) && (
          <section>
            <p className={styles['why']}>This run touched no key.</p>
          </section>
        )
      ) : (
        <Section
          title={
            head.key === undefined ? (
              <>
                Who has <code>{key}</code> at this step
              </>
            ) : (
              'Who has what at this step'
            )
          }
        >
          <Holders scene={scene} name={key} />
        </Section>
      )}
      {others.length > 0 && (
        <Section title="Also in this step">
          {others.slice(0, LISTED_MAX).map((moment) => (
            <button
              key={moment.index}
              type="button"
              className={styles['link']}
              onClick={() => moves.follow(moment.key ?? '')}
            >
              <Mark kind={markOf(moment) ?? 'hit'} /> <code>{moment.key}</code>
            </button>
          ))}
          {others.length > LISTED_MAX && <p>and {others.length - LISTED_MAX} more</p>}
        </Section>
      )}
    </>
  );
}

type WithValues = WhyProps & { readonly values: readonly ShownValue[] };

function Access({
  scene: { timeline, head, followed },
  moves,
  name,
  values,
}: WithValues & { readonly name: string }) {
  const { record } = head;
  const hasServer = use(BackendContext) !== undefined;
  const etag = 'etag' in record ? record.etag : undefined;
  const lattice = 'lattice' in record ? record.lattice : undefined;
  const note = wordsOf(record).note?.(record);
  const title =
    record.kind === 'cache.write' && record.operation === 'merge'
      ? 'What is merged into'
      : `${['No value', 'The value', 'Both values'][values.length] ?? 'The values'} of`;
  const [write] = values.flatMap((value) => (value.write === head ? [] : (value.write ?? [])));
  return (
    <Section
      title={
        <>
          {title} <code>{name}</code>
        </>
      }
    >
      <Values timeline={timeline} name={name} values={values} />
      {note !== undefined && <p className={styles['why']}>{note}</p>}
      {lattice !== undefined && <p className={styles['why']}>{latticeRules[lattice]}</p>}
      <p className={styles['links']}>
        {hasServer && (
          <Link
            href={keyAddress(
              name,
              etag,
              record.kind === 'cache.read' ? record.invocation : undefined,
            )}
            className={styles['link'] ?? ''}
          >
            {etag === undefined ? 'History of this key' : 'Who else got this version'}
          </Link>
        )}
        {write !== undefined && values.length === 1 && (
          <button type="button" className={styles['link']} onClick={() => moves.compare(write)}>
            How it got here
          </button>
        )}
        {name !== followed && (
          <button type="button" className={styles['link']} onClick={() => moves.follow(name)}>
            Follow this key
          </button>
        )}
      </p>
    </Section>
  );
}

function Reason({
  scene: { timeline, head },
  moves,
  read,
  values,
}: WithValues & { readonly read: ReadRecord }) {
  const stale = stalenessOf(timeline, head);
  const refused = describeCandidates(read).filter(
    (row) => !row.isTaken && row.version !== undefined,
  );
  const writers = values.map(({ writer }, at) =>
    values.some((other, to) => to !== at && other.writer === writer)
      ? `${writer} (${at + 1})`
      : writer,
  );
  return (
    <Section title={['Why none', 'Why this one', 'Why both'][values.length] ?? 'Why all of them'}>
      <p className={styles['why']} tabIndex={-1} data-why>
        {values.length > 1 ? explainSiblings(writers) : explainRead(read, showVersionsOf(read))}
      </p>
      {stale !== undefined && (
        <>
          <p className={styles['why']}>
            <Mark kind="stale" size={13} /> It is stale: {stale.storage} has had a newer one for{' '}
            <b>{delayText(stale.missed, head)}</b>.
          </p>
          <button
            type="button"
            className={styles['link']}
            onClick={() => moves.compare(stale.missed)}
          >
            Compare with the write that it missed
          </button>
        </>
      )}
      {refused.map(({ where, words, version = {} }) => (
        <p key={where} className={styles['refused']}>
          <Mark kind="refused" /> {where}, <InlineVector version={version} />: {words}
        </p>
      ))}
      <ReadDetails read={read} />
    </Section>
  );
}

function timesText(winner: Moment, losers: readonly Moment[]): string {
  const [won, lost] = [winner, losers[0]].map((write) => write?.version?.[LWW_WRITER]);
  if (won === undefined || lost === undefined) return '';
  const [later, earlier] = [wallTimeText(won), wallTimeText(lost)];
  return later === earlier ? `, here by less than a millisecond` : `: ${later} against ${earlier}`;
}

function Lost({ scene: { timeline, head }, moves }: WhyProps) {
  const loss = timeline.losses.get(head);
  if (loss === undefined) return null;
  const { winner, losers } = loss;
  const lost = losers.slice(0, LISTED_MAX).flatMap((write) => shownValuesOf(timeline, write));
  return (
    <Section title="What is lost">
      <Values
        timeline={timeline}
        name={head.key ?? ''}
        values={[...lost, ...shownValuesOf(timeline, winner)]}
        lost={lost}
      />
      <p className={styles['why']} tabIndex={-1} data-why>
        {actorOf(winner)} wrote on another branch, and had not read this. At this level the later
        timestamp wins{timesText(winner, losers)}.
      </p>
      <button
        type="button"
        className={styles['link']}
        onClick={() => moves.compare(winner, losers[0])}
      >
        Compare the two writes
      </button>
    </Section>
  );
}

/** The details of a step that involves no key. */
function Facts({ head: { record, causes } }: { readonly head: Moment }) {
  switch (record.kind) {
    case 'commit.refused': {
      const { key, read, found, because, isPhantom } = record;
      if (isPhantom === true)
        return (
          <Section title="Why the commit is refused">
            <p className={styles['why']}>
              The run queried, listed or wrote into a range, and another run interfered at{' '}
              <code>{key}</code>. That would be a phantom. Nothing of this attempt is committed.
            </p>
          </Section>
        );
      return (
        <Section title="Why the commit is refused">
          <p className={styles['why']}>
            {because === 'changed' ? (
              <>
                Storage has another version of <code>{key}</code> than the run expects.
              </>
            ) : (
              <>
                Another run {because === 'locked' ? 'has locked' : 'is writing'} <code>{key}</code>,
                so the version that storage has may not last.
              </>
            )}
          </p>
          <VersionTable
            title={`Versions of ${key}`}
            groups={[
              {
                kind: 'compared',
                rows: [
                  ...(read === undefined ? [] : [{ label: 'The run expects', version: read }]),
                  { label: 'Storage has', version: found },
                ],
              },
            ]}
          />
          <p className={styles['why']}>Nothing of this attempt is committed.</p>
        </Section>
      );
    }
    case 'log':
      return (
        <Texts
          title={
            <>
              What {record.node} logs <LogLevel level={record.level} />
            </>
          }
          texts={[['', record.text]]}
        />
      );
    case 'fetch.finished':
      return <RequestFacts record={record} />;
    default: {
      const facts = wordsOf(record).facts?.(
        record,
        causes.map((cause) => cause.record),
      );
      return facts?.map((fact) => <Texts key={fact.title} {...fact} />);
    }
  }
}
