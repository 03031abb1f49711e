/** A story at one level and one event, in the shared picture. */
import { levelTraits, LWW_WRITER } from '@stormglass/core';
import type { Claim, PlayedStory, StoryCopy } from '@stormglass/lessons';
import { Fragment, useState } from 'react';
import type { Comparison } from '../../../base/clock-glyph/join-groups.tsx';
import {
  CacheCard,
  ComparisonCard,
  Figure,
  Outcome as OutcomeCard,
  StoreTile,
} from '../../../base/step-picture/Cards.tsx';
import { InitialTimes } from '../../../base/clock-glyph/use-columns.ts';
import { CodePane, FoldedRun } from '../../../base/step-picture/CodePane.tsx';
import { Ending, Floors, Nothing } from '../../../base/step-picture/Floors.tsx';
import { OutcomeMark } from '../../../base/step-picture/LevelStrip.tsx';
import type { Pipe } from '../../../base/step-picture/Pipes.tsx';
import { AnnotationTag, RunBadge, StateTag } from '../../../base/step-picture/Tags.tsx';
import { staleCaption, staleWords } from '../../../base/step-picture/verdict.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { cutOf } from './cut.ts';
import { CutPicture } from './CutPicture.tsx';
import { lastReadsOf, outcomeText, showsAnomaly } from './outcome.ts';
import { linesAround, pastOf, peopleOf } from './people.ts';
import { eventsOf, MASKED_VALUE, valueText } from './rows.ts';
import type { Scene } from './use-scene.ts';
import { versionsViewOf } from './versions-view.ts';
import { Versions } from './Versions.tsx';
import { joinIn, raceIn, type StoryWriteRow } from './race.ts';
import { factsOf } from './story-events.ts';
import { StoryRule, StorySession } from './late-parts.tsx';
import styles from './Stage.module.css';

/** How much the picture has room for. */
export interface Room {
  readonly panes: number;
  readonly lines: number;
  readonly caches: number;
  /** The keys in a cache's card. */
  readonly keys: number;
  /** A slide is low: its folded runs take no row, and earlier versions take the caches' room. */
  readonly isSlide?: boolean;
}

interface StoryPictureProps {
  readonly scene: Scene;
  readonly story: PlayedStory;
  readonly side: number;
  readonly anomalies: readonly Claim[];
  readonly showsCut: boolean;
  /** Set while the session and the read rule are open. */
  readonly rule?: { readonly onClose?: () => void } | undefined;
  readonly room: Room;
}

function Outcome({ scene, story, side, anomalies }: StoryPictureProps) {
  const past = scene.rows.slice(0, scene.event);
  const wrong = scene.stories.map((each, at) => showsAnomaly(each, eventsOf(past, at), anomalies));
  // Siblings lose no write but settle nothing either, so a tick would pass them off as the repair.
  const hasSiblings = lastReadsOf(eventsOf(past, side)).some(({ siblings }) => siblings.length > 1);
  const isRepaired = wrong.includes(true) && past.length === scene.rows.length && !hasSiblings;
  const tone = wrong[side] === true ? 'bad' : isRepaired ? 'good' : undefined;
  return (
    <Ending tone={tone}>
      {tone && (
        <>
          <OutcomeMark tone={tone} />
          <span className="visually-hidden">{tone === 'bad' ? 'Goes wrong: ' : 'Goes well: '}</span>
        </>
      )}
      <span>{outcomeText(story, eventsOf(past, side))}</span>
    </Ending>
  );
}

/** The first `count` of `wanted`, in the order of `all`. */
const firstOf = <Item,>(
  all: readonly Item[],
  wanted: readonly (Item | undefined)[],
  count: number,
): Item[] => {
  const kept = [...new Set(wanted)]
    .filter((one) => all.some((each) => each === one))
    .slice(0, count);
  return all.filter((one) => kept.includes(one));
};

export function StoryPicture(props: StoryPictureProps) {
  const { level, events, versions } = props.story;
  const initialTimes = versions.flatMap(({ vector, eventIndex = -1 }) => {
    const event = events[eventIndex];
    return event?.kind === 'stage' && event.verb === 'init' ? [vector[LWW_WRITER]] : [];
  });
  return (
    <InitialTimes.Provider value={levelTraits[level].isCausal ? initialTimes : []}>
      <StoryFloors {...props} />
    </InitialTimes.Provider>
  );
}

function StoryFloors(props: StoryPictureProps) {
  const { scene, story, side, rule, room } = props;
  const showsCut = props.showsCut && !rule;
  const { script } = scene;
  const [pick, setPick] = useState<{ readonly name: string; readonly event: number }>();
  const past = pastOf(scene, side);
  const now = past.at(-1);
  const events = eventsOf(scene.rows.slice(0, scene.event), side);
  const isMasked = script.maskIndex !== undefined;
  const isCompared = scene.stories.length > 1 && !rule;
  const cut = showsCut ? cutOf(story, events) : undefined;
  const versions = showsCut || rule ? undefined : versionsViewOf(scene, side);
  const hasHistory = (cut ?? versions) !== undefined;

  const people = peopleOf(scene, story, side, isCompared);
  const picked = people.find(({ name }) => pick?.event === scene.event && name === pick.name);
  const hasVectors = levelTraits[story.level].isCausal;
  const isTold = !isCompared && !rule;
  const join = hasVectors && isTold && !isMasked ? joinIn(story, events) : undefined;
  // With room for a single run, two writes are shown only as the table of their vectors.
  const showsRace = room.panes > 1 ? !rule : hasVectors && isTold;
  const race = showsRace ? raceIn(story, events) : undefined;
  const racers = people.filter(({ name }) => !join && room.panes > 1 && race?.names.includes(name));
  const unfolded = firstOf(
    people,
    [rule ? undefined : picked, ...racers, ...people.toSorted((a, b) => b.lastAt - a.lastAt)],
    rule || (room.isSlide && join) ? 1 : room.panes,
  );
  // On a slide the open rule, or a join, takes the room of the other runs.
  const folded =
    room.isSlide && (rule ?? join) ? [] : people.filter((person) => !unfolded.includes(person));
  const event = now?.event;
  const sender = rule && event?.kind !== 'stage' ? event?.triggers[0] : undefined;
  // A revealed verdict shares the slide's height with the answers.
  const hasVerdictAndAnswers =
    script.hasQuestion && !isMasked && hasVectors && race?.verdict !== undefined;
  const linesOf = (person: (typeof people)[number]) =>
    linesAround(
      person,
      room.isSlide && (hasHistory || hasVerdictAndAnswers || join)
        ? Math.min(room.lines, cut ? 2 : 1)
        : room.lines,
    );

  const { copies = [], replicas = [] } = events.at(-1) ?? {};
  const stored = copies.filter(({ machine }) => machine === undefined);
  const used = unfolded
    .flatMap((person) => linesOf(person).map(({ machine }) => machine))
    .toReversed();
  const holding = isCompared && used.length > 0 ? [] : copies.map(({ machine }) => machine);
  // The cache that reads is the rule's card, and one other has room beside it.
  const reader = rule && factsOf(event) ? now?.machine : undefined;
  const machines = rule
    ? firstOf(
        story.machines.filter((machine) => machine !== reader),
        [reader ? sender?.worker : now?.machine],
        1,
      )
    : firstOf(
        story.machines.toSorted(),
        [
          ...(join ? [join.machine, now?.machine] : (race?.machines ?? [])),
          now?.machine,
          ...used,
          ...(isMasked ? [] : holding),
        ],
        join
          ? 1
          : hasVectors && race?.verdict && !isCompared
            ? Math.min(2, room.caches)
            : room.caches,
      );
  const keys = firstOf(
    story.facts.keys.map(({ key }) => key),
    [...past.map(({ key }) => key).toReversed(), ...stored.map(({ key }) => key)],
    room.keys,
  );
  // Siblings would answer a question about which write wins.
  const isHidden = ({ siblings }: StoryCopy) =>
    isMasked || (script.isBeforeQuestion === true && siblings.length > 1);
  const shownOf = (copy: StoryCopy) => {
    const { version, machine, key, shares } = copy;
    if (isHidden(copy)) return { value: MASKED_VALUE };
    // A slide has the height for one floor of shares, so the replicas have them if there are any.
    const yieldsShares =
      room.isSlide &&
      story.machines.includes(machine ?? '') &&
      replicas.some((replica) => replica.key === key);
    const isShown =
      (shares === undefined ? hasVectors : !yieldsShares) && Object.keys(version).length > 0;
    const newest = machine && stored.find((candidate) => candidate.key === key);
    return {
      value: valueText(copy.value),
      version: isShown
        ? {
            version,
            shares,
            stacksTime: true,
            holder: machine ?? 'store',
            siblings: copy.siblings.length,
            stored: newest && !isHidden(newest) ? newest.version : undefined,
            // Several keys, or two levels, leave each copy one line.
            ...((isCompared || keys.length > 1 || rule) && { isInline: true }),
          }
        : undefined,
    };
  };
  const isStale = (copy: StoryCopy) => {
    const newest = stored.find(({ key }) => key === copy.key) ?? copy;
    return !isHidden(copy) && copy.value !== newest.value && !newest.siblings.includes(copy.value);
  };
  // Beside another level a cache shows only what the lines above it have asked for.
  const keysAt = (machine: string) => {
    const asked = unfolded
      .flatMap(linesOf)
      .flatMap((line) => (line.machine === machine ? (line.asked ?? []) : []));
    return isCompared && asked.length > 0 ? keys.filter((key) => asked.includes(key)) : keys;
  };
  // Below a question, a slide needs the room for the answers and the invitation.
  const maskedKeys = room.isSlide ? firstOf(keys, [now?.key], 1) : keys;
  const heldAt = (machine: string) =>
    isMasked
      ? maskedKeys.map((key) => ({ machine, key, value: '', siblings: [], version: {} }))
      : keysAt(machine).flatMap(
          (key) => copies.find((copy) => copy.machine === machine && copy.key === key) ?? [],
        );
  const stale = machines.flatMap(heldAt).find((copy) => copy.key === now?.key && isStale(copy));
  // The verdict on two writes would answer a question about them.
  const isUndecided = isMasked || script.isBeforeQuestion === true;
  const rowOf = ({ value, ...row }: StoryWriteRow) => {
    const index = people.find(({ name }) => name === row.name)?.index;
    const lead =
      index === undefined
        ? { label: row.name }
        : { badge: <RunBadge index={index} name={row.name} /> };
    return { ...row, ...lead, value: <Figure value={value} /> };
  };
  const comparisonCard = (comparison: Comparison, isHeldBack = false) => (
    <ComparisonCard comparison={comparison} isUndecided={isHeldBack} />
  );
  const verdictCard = () => {
    if (!isTold) return undefined;
    if (join)
      return comparisonCard({
        ...join,
        rows: join.rows.map(rowOf),
        put: join.put && rowOf(join.put),
      });
    if (race?.verdict && hasVectors)
      return comparisonCard({ rows: race.rows.map(rowOf) }, isUndecided);
    if (race?.verdict && !isUndecided) return <OutcomeCard caption={race.verdict} />;
    const newest = stored.find(({ key }) => key === stale?.key);
    if (stale === undefined || newest === undefined || machines.length > 2) return undefined;
    if (!hasVectors) return <OutcomeCard caption={staleWords(stale.machine ?? '', 'the store')} />;
    const copyRow = ({ machine: name = 'the store', version, value }: StoryCopy) =>
      rowOf({ name, version, writer: undefined, value: valueText(value) });
    const [behind, ahead] = [copyRow(stale), copyRow(newest)];
    return comparisonCard({ rows: [behind, ahead], caption: staleCaption(behind, ahead) });
  };
  const verdictAt = Math.max(
    0,
    machines.findIndex((machine) => race?.verdict && race.machines.includes(machine)),
  );
  const hasDied = (machine: string) =>
    events.some(
      (candidate) =>
        candidate.kind === 'stage' && candidate.verb === 'crash' && candidate.machine === machine,
    );
  const emptyTextOf = (machine: string) => {
    if (copies.some((copy) => copy.machine === machine)) return 'other keys';
    return hasDied(machine) ? 'gone' : 'empty';
  };
  const hasCaches = versions === undefined && !(room.isSlide && cut);

  const replicated = replicas.filter(({ key }) => keys.includes(key));
  const tiles = [
    ...stored.filter(({ key }) => keys.includes(key) && replicated.every((one) => one.key !== key)),
    ...replicated,
  ];
  const pipes: Pipe[] = [
    ...machines.map((machine) => ({
      from: `cache-${machine}`,
      to: hasHistory || rule || tiles.length > 1 ? 'floor' : 'store',
    })),
    ...(rule
      ? [
          { from: 'rule', to: 'floor' },
          { from: 'sender', to: 'session', kind: 'now' as const },
          { from: 'session', to: 'reader', kind: 'now' as const },
          { from: 'sender', to: `cache-${sender?.worker}` },
          { from: 'reader', to: `cache-${now?.machine}`, kind: 'now' as const },
          ...(now?.mark === 'upstream'
            ? [{ from: `cache-${machines[0]}`, to: 'rule', kind: 'now' as const, mark: now.mark }]
            : []),
        ]
      : []),
    ...unfolded.flatMap((person) =>
      [...new Set(linesOf(person).map(({ machine }) => machine))].map((machine): Pipe => {
        const isNow = person.lastAt === past.length - 1 && machine === now?.machine;
        return {
          from: `person-${person.index}`,
          to: `cache-${machine}`,
          ...(isNow && { kind: 'now', mark: now.mark }),
        };
      }),
    ),
  ];
  const cards = machines.map((machine, at) => (
    <Fragment key={machine}>
      <CacheCard
        worker={machine}
        isCurrent={machine === now?.machine}
        empty={emptyTextOf(machine)}
        rows={heldAt(machine).map((copy) => ({
          label: copy.key,
          isKey: true,
          isLead: true,
          mark: isStale(copy) ? 'stale' : undefined,
          ...shownOf(copy),
        }))}
      >
        {heldAt(machine).some(isStale) && <StateTag text="stale" tone="warn" />}
      </CacheCard>
      {at === verdictAt && verdictCard()}
    </Fragment>
  ));
  // Two levels leave a slide no height for more cards, so its folded runs stand in the heading.
  const isInHeading = room.isSlide === true && isCompared;
  const foldedRuns = folded.length > 0 && (
    <div data-folded className={isInHeading ? styles['brief'] : undefined}>
      {folded.map(({ name, index, annotations, lines }) => (
        <FoldedRun
          key={name}
          isBrief={isInHeading}
          badge={<RunBadge index={index} name={name} />}
          detail={`on ${[...new Set(lines.map(({ machine }) => machine))].join(', ')}`}
          onUnfold={rule ? undefined : () => setPick({ name, event: scene.event })}
        >
          {annotations.map((annotation, at) => (
            <AnnotationTag key={at} {...annotation} />
          ))}
        </FoldedRun>
      ))}
    </div>
  );
  /** While the rule is open, the session stands between two functions of one run. */
  const paneOf = (
    person: (typeof people)[number],
    node?: string,
    anchor = `person-${person.index}`,
  ) => {
    const own = {
      ...person,
      lines: person.lines.filter((line) => node === undefined || line.node === node),
    };
    return (
      <CodePane
        key={anchor}
        anchor={anchor}
        badge={<RunBadge index={person.index} name={person.name} />}
        name={person.name}
        isNameHidden
        detail={
          node === undefined
            ? room.isSlide && isCompared
              ? undefined
              : person.route
            : `${node} on ${own.lines[0]?.machine}`
        }
        state={node === undefined ? person.state : undefined}
        isCurrent={anchor !== 'sender' && person.lastAt >= 0 && person.lastAt === past.length - 1}
        lines={
          node === undefined
            ? linesOf(person)
            : linesAround(own, room.isSlide ? 1 : 2).map((line) => ({ ...line, gutter: undefined }))
        }
      />
    );
  };
  const isBeside = room.isSlide === true && !isCompared;
  return (
    <Floors
      className={styles['picture']}
      form={isCompared || room.isSlide ? 'compact' : 'wide'}
      label={`At ${levelWords(story.level)}`}
      pipes={pipes}
      heading={
        <>
          <b>{levelWords(story.level)}</b>
          {isInHeading && foldedRuns}
          {!isMasked && <Outcome {...props} />}
        </>
      }
      caches={
        rule ? (
          <StoryRule
            story={story}
            event={event}
            caches={cards}
            onClose={rule.onClose}
            isLow={room.isSlide}
          />
        ) : !hasCaches ? undefined : machines.length === 0 ? (
          <Nothing>All caches are empty.</Nothing>
        ) : (
          cards
        )
      }
      storeNote={
        cut
          ? 'with earlier versions. The filled ones were read'
          : versions
            ? `with the ${versions.kind} of ${versions.key}`
            : ''
      }
      store={
        cut ? (
          <CutPicture cut={cut} />
        ) : versions ? (
          <Versions view={versions} />
        ) : tiles.length === 0 ? (
          <Nothing>Nothing yet.</Nothing>
        ) : (
          tiles.map((copy) => (
            <StoreTile
              key={`${copy.machine} ${copy.key}`}
              name={copy.machine ?? copy.key}
              title={copy.machine && `Replica ${copy.machine}`}
              note={copy.machine && copy.key}
              tone={copy.machine !== undefined && copy.machine === now?.replica ? 'now' : undefined}
              {...shownOf(copy)}
              // Half a slide has one line for the store's keys, so their vectors are left to the caches.
              {...(isInHeading && tiles.length > 1 && { version: undefined })}
            />
          ))
        )
      }
    >
      <div className={styles['people']} data-history={hasHistory || undefined}>
        {!room.isSlide && foldedRuns}
        <div data-panes data-session={rule ? true : undefined}>
          {people.length === 0 && <Nothing>{now?.text ?? 'Nobody has come yet'}.</Nothing>}
          {unfolded.map((person) =>
            rule && now?.node !== undefined ? (
              <Fragment key={person.name}>
                {sender && paneOf(person, sender.from, 'sender')}
                <StorySession story={story} event={event} />
                {paneOf(person, now.node, 'reader')}
              </Fragment>
            ) : (
              paneOf(person)
            ),
          )}
          {isBeside && foldedRuns}
        </div>
      </div>
    </Floors>
  );
}
