/** The causal order of two compared events, with the evidence for it. */
import { coversVersion, explainRead, type Moment, type VersionVector } from '@stormglass/contract';
import type { ConsistencyLevel } from '@stormglass/core';
import { ArrowRight, X } from 'lucide-react';
import { joinGroupsOf } from '../../../base/clock-glyph/join-groups.tsx';
import { VersionTable } from '../../../base/clock-glyph/VersionTable.tsx';
import { showVersionsOf, versionInRun } from '../../../base/run/marks/access-versions.ts';
import { IconButton } from '../../../base/ui/Button.tsx';
import { eventSentence } from '../../../base/text/event-sentence.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { Mark } from '../../../base/ui/Mark.tsx';
import type { Moves } from '../moves.ts';
import { lettersOf, markOf, type Pair, type Scene, stationsOf } from '../scene.ts';
import { SentenceView } from '../SentenceView.tsx';
import { delayText, timeText } from '../step-sentence.ts';
import { Section } from './Section.tsx';
import { previewOf } from './shown-values.ts';
import { Values } from './Values.tsx';
import { WriterLink } from './WriterLink.tsx';
import stepStyles from '../Step.module.css';
import styles from './Panel.module.css';

interface PairPanelProps {
  readonly scene: Scene;
  readonly moves: Moves;
  readonly level: ConsistencyLevel;
}

export function PairPanel({ scene, moves, level }: PairPanelProps) {
  const { pair, head } = scene;
  return (
    <>
      <section className={styles['pair']}>
        {lettersOf(scene).map(([letter, moment]) => (
          <p key={letter}>
            <span className={stepStyles['letter']}>{letter}</span>
            <MomentSummary moment={moment} />
          </p>
        ))}
        <IconButton label="Stop comparing" shortcut="Escape" onPress={moves.stopComparing}>
          <X size={16} aria-hidden />
        </IconButton>
      </section>
      {pair === undefined ? (
        <section>
          <p className={styles['why']} role="status">
            Now go to the other step, with the arrow keys or a click on the lanes.
          </p>
        </section>
      ) : (
        <>
          <section tabIndex={-1} data-why>
            <p className={styles['verdict']}>
              <span aria-hidden>{pair.chain === undefined ? '∥' : '≺'}</span>
              {pair.chain === undefined ? 'Neither knows the other' : 'A came before B'}
            </p>
            <p className={styles['why']}>
              <Explanation {...pair} />
            </p>
            {!pair.a.isOwn && <WriterLink write={pair.a} />}
          </section>
          {pair.chain !== undefined && (
            <Section title="The chain">
              <ol className={styles['chain']}>
                {stationsOf(pair.chain).map((moment) => {
                  const mark = markOf(moment);
                  return (
                    <li
                      key={moment.index}
                      aria-current={moment.step === head.step ? 'step' : undefined}
                    >
                      {mark === undefined ? (
                        <ArrowRight size={14} aria-hidden />
                      ) : (
                        <Mark kind={mark} size={14} />
                      )}
                      <MomentSummary moment={moment} />
                    </li>
                  );
                })}
              </ol>
            </Section>
          )}
          {pair.stale === undefined ? (
            <Versions {...pair} timeline={scene.timeline} />
          ) : (
            <Missed {...pair} level={level} timeline={scene.timeline} />
          )}
          <p className={styles['end']}>
            <span>
              <i data-shade="past" />
              could have reached B
            </span>
            <span>
              <i data-shade="future" />
              could know of A
            </span>
          </p>
        </>
      )}
    </>
  );
}

function MomentSummary({ moment }: { readonly moment: Moment }) {
  const { record, isOwn } = moment;
  const machine =
    'storage' in record ? record.storage : 'worker' in record ? record.worker : undefined;
  const place = !isOwn && 'node' in record ? `${record.node} on ${machine}` : machine;
  return (
    <span>
      <SentenceView sentence={eventSentence(record, isOwn)} />
      <small>
        {place !== undefined && `${place}, `}
        {timeText(moment)}
      </small>
    </span>
  );
}

function Explanation({ a, b, chain, stale }: Pair) {
  const { record } = b;
  const isRead = record.kind === 'cache.read';
  if (chain !== undefined) {
    const isSource = isRead && a.key === b.key && coversVersion(record.version, a.version ?? {});
    return `${isSource ? `What ${record.node} read depends on it` : 'B could know of it'}: a chain leads from one to the other.`;
  }
  if (!isRead || stale === undefined)
    return 'No chain of messages leads from one to the other, in either direction.';
  const had = `${stale.storage} had the new value for ${delayText(stale.missed, b)} when ${record.node} read.`;
  if (stale.arrival === undefined) return had;
  return (
    <>
      {had} But nothing had brought it to {record.worker}: it came{' '}
      <b>{delayText(b, stale.arrival)} later</b>.
    </>
  );
}

/** Shown only if the versions agree with the causal order: LWW timestamps also order concurrent writes. */
function Versions({ a, b, chain, timeline }: Pair & Pick<Scene, 'timeline'>) {
  if (
    a.key !== b.key ||
    a.version === undefined ||
    b.version === undefined ||
    Object.keys(b.version).length === 0
  )
    return null;
  const isCovered = coversVersion(b.version, a.version);
  if (chain === undefined ? isCovered || coversVersion(a.version, b.version) : !isCovered)
    return null;
  const rowOf = (name: string, version: VersionVector) => ({
    name,
    label: `${name} has`,
    ...versionInRun(timeline, a.key ?? '', version),
  });
  return (
    <Section title="The versions say the same">
      <VersionTable
        title="The two versions"
        groups={joinGroupsOf({ rows: [rowOf('A', a.version), rowOf('B', b.version)] })}
      />
    </Section>
  );
}

function Missed({
  b: { record: read },
  stale,
  level,
  timeline,
}: Pair & Pick<Scene, 'timeline'> & { readonly level: ConsistencyLevel }) {
  if (read.kind !== 'cache.read' || stale === undefined) return null;
  const values = [
    { writer: `cache ${read.worker}`, version: read.version, preview: read.preview },
    {
      writer: `store ${stale.storage}`,
      version: stale.missed.version ?? {},
      preview: previewOf(stale.missed),
    },
  ];
  return (
    <>
      <Section title={`What ${read.node} got`}>
        <Values timeline={timeline} name={read.key} values={values} />
      </Section>
      <Section title={`Why ${levelWords(level)} allows it`}>
        <p className={styles['why']}>{explainRead(read, showVersionsOf(read))}</p>
        <p className={styles['rule']}>{read.rule}</p>
      </Section>
    </>
  );
}
