/** A story at one level and one event, in the shared picture. */
import type { Claim, PlayedStory, StoryCopy } from '@stormglass/lessons';
import { Fragment, useState } from 'react';
import { CacheCard, StoreTile, Verdict } from '../../../base/step-picture/Cards.tsx';
import { CodePane, FoldedRun } from '../../../base/step-picture/CodePane.tsx';
import { Ending, Floors, Nothing } from '../../../base/step-picture/Floors.tsx';
import { OutcomeMark } from '../../../base/step-picture/LevelStrip.tsx';
import type { Pipe } from '../../../base/step-picture/Pipes.tsx';
import { DeedTag, RunBadge, StateTag } from '../../../base/step-picture/Tags.tsx';
import { staleVerdict } from '../../../base/step-picture/verdict.ts';
import { levelWords } from '../../../base/text/levels.ts';
import { cutOf } from './cut.ts';
import { CutPicture } from './CutPicture.tsx';
import { lastReadsOf, outcomeText, showsAnomaly } from './outcome.ts';
import { linesAround, pastOf, peopleOf } from './people.ts';
import { eventsOf, MASKED_VALUE, valueText } from './rows.ts';
import type { Scene } from './use-scene.ts';
import { versionsViewOf } from './versions-view.ts';
import { Versions } from './Versions.tsx';
import styles from './Stage.module.css';

/** How much the picture has room for. */
export interface Room {
  readonly panes: number;
  readonly lines: number;
  readonly caches: number;
  /** The keys in a cache's card. */
  readonly keys: number;
  /** A slide leaves out the folded runs, and gives earlier versions the room of the caches. */
  readonly isSlide?: boolean;
}

interface StoryPictureProps {
  readonly scene: Scene;
  readonly story: PlayedStory;
  readonly side: number;
  readonly anomalies: readonly Claim[];
  readonly showsCut: boolean;
  readonly room: Room;
}

function Outcome({ scene, story, side, anomalies, room }: StoryPictureProps) {
  const past = scene.rows.slice(0, scene.event);
  const wrong = scene.stories.map((each, at) => showsAnomaly(each, eventsOf(past, at), anomalies));
  // Siblings lose no write but settle nothing either, so a tick would pass them off as the repair.
  const hasSiblings = lastReadsOf(eventsOf(past, side)).some(({ value }) => value?.includes('|'));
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
      {/* A slide has one line for the heading, and the tags below it hold the same values. */}
      <span className={room.isSlide ? 'visually-hidden' : undefined}>
        {outcomeText(story, eventsOf(past, side))}
      </span>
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
  const { scene, story, side, showsCut, room } = props;
  const { script } = scene;
  const [pick, setPick] = useState<{ readonly name: string; readonly event: number }>();
  const past = pastOf(scene, side);
  const now = past.at(-1);
  const events = eventsOf(scene.rows.slice(0, scene.event), side);
  const isMasked = script.maskIndex !== undefined;
  const isCompared = scene.stories.length > 1;
  const cut = showsCut ? cutOf(story, events) : undefined;
  const versions = showsCut ? undefined : versionsViewOf(scene, side);
  const hasHistory = (cut ?? versions) !== undefined;

  const people = peopleOf(scene, story, side);
  const picked = people.find(({ name }) => pick?.event === scene.event && name === pick.name);
  const unfolded = firstOf(
    people,
    [picked, ...people.toSorted((a, b) => b.lastAt - a.lastAt)],
    room.panes,
  );
  const folded = room.isSlide ? [] : people.filter((one) => !unfolded.includes(one));
  const linesOf = (person: (typeof people)[number]) =>
    linesAround(
      person,
      room.isSlide && hasHistory ? Math.min(room.lines, cut ? 2 : 1) : room.lines,
    );

  const { copies = [], replicas = [] } = events.at(-1) ?? {};
  const stored = copies.filter(({ machine }) => machine === undefined);
  const used = unfolded
    .flatMap((person) => linesOf(person).map(({ machine }) => machine))
    .toReversed();
  const holding = isCompared && used.length > 0 ? [] : copies.map(({ machine }) => machine);
  const machines = firstOf(
    story.machines.toSorted(),
    [now?.machine, ...used, ...(isMasked ? [] : holding)],
    room.caches,
  );
  const keys = firstOf(
    story.facts.keys.map(({ key }) => key),
    [...past.map(({ key }) => key).toReversed(), ...stored.map(({ key }) => key)],
    room.keys,
  );
  // Siblings would answer a question about which write wins.
  const isHidden = ({ value }: StoryCopy) =>
    isMasked || (script.isBeforeQuestion === true && value.includes('|'));
  const shownOf = (copy: StoryCopy) => ({
    value: isHidden(copy) ? MASKED_VALUE : valueText(copy.value),
  });
  const isStale = (copy: StoryCopy) => {
    const newest = stored.find(({ key }) => key === copy.key)?.value ?? copy.value;
    return !isHidden(copy) && copy.value !== newest && !newest.split('|').includes(copy.value);
  };
  // Beside another level a cache shows only what the lines above it have asked for.
  const keysAt = (machine: string) => {
    const asked = unfolded
      .flatMap(linesOf)
      .flatMap((line) => (line.machine === machine ? (line.asked ?? []) : []));
    return isCompared && asked.length > 0 ? keys.filter((key) => asked.includes(key)) : keys;
  };
  const heldAt = (machine: string) =>
    isMasked
      ? keys.map((key) => ({ machine, key, value: '' }))
      : keysAt(machine).flatMap(
          (key) => copies.find((one) => one.machine === machine && one.key === key) ?? [],
        );
  const stale = machines.flatMap(heldAt).find((copy) => copy.key === now?.key && isStale(copy));
  const hasVerdict = stale !== undefined && !isCompared && !room.isSlide && machines.length <= 2;
  const hasDied = (machine: string) =>
    events.some((one) => one.kind === 'stage' && one.verb === 'crash' && one.machine === machine);
  const hasCaches = versions === undefined && !(room.isSlide && cut);

  const replicated = replicas.filter(({ key }) => keys.includes(key));
  const tiles = [
    ...stored.filter(({ key }) => keys.includes(key) && replicated.every((one) => one.key !== key)),
    ...replicated,
  ];
  const pipes: Pipe[] = [
    ...machines.map((machine) => ({
      from: `cache-${machine}`,
      to: hasHistory || tiles.length > 1 ? 'floor' : 'store',
    })),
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
  return (
    <Floors
      className={styles['picture']}
      form={isCompared || room.isSlide ? 'compact' : 'wide'}
      label={`At ${levelWords(story.level)}`}
      pipes={pipes}
      heading={
        room.isSlide && !isCompared ? undefined : (
          <>
            <b>{levelWords(story.level)}</b>
            {!isMasked && <Outcome {...props} />}
          </>
        )
      }
      caches={
        !hasCaches ? undefined : machines.length === 0 ? (
          <Nothing>All caches are empty.</Nothing>
        ) : (
          machines.map((machine, at) => (
            <Fragment key={machine}>
              <CacheCard
                worker={machine}
                isCurrent={machine === now?.machine}
                empty={hasDied(machine) ? 'gone' : 'empty'}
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
              {at === 0 && hasVerdict && (
                <Verdict words={staleVerdict(stale.machine ?? '', 'the store')} />
              )}
            </Fragment>
          ))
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
              values={[shownOf(copy)]}
            />
          ))
        )
      }
    >
      <div className={styles['people']} data-history={hasHistory || undefined}>
        {folded.length > 0 && (
          <div>
            {folded.map(({ name, index, deeds, lines }) => (
              <FoldedRun
                key={name}
                badge={<RunBadge index={index} name={name} />}
                detail={`on ${[...new Set(lines.map(({ machine }) => machine))].join(', ')}`}
                onUnfold={() => setPick({ name, event: scene.event })}
              >
                {deeds.map((deed, at) => (
                  <DeedTag key={at} {...deed} />
                ))}
              </FoldedRun>
            ))}
          </div>
        )}
        <div data-panes>
          {people.length === 0 && <Nothing>{now?.text ?? 'Nobody has come yet'}.</Nothing>}
          {unfolded.map((person) => (
            <CodePane
              key={person.name}
              anchor={`person-${person.index}`}
              badge={<RunBadge index={person.index} name={person.name} />}
              name={person.name}
              isNameHidden
              detail={room.isSlide ? undefined : person.route}
              state={person.state}
              isCurrent={person.lastAt >= 0 && person.lastAt === past.length - 1}
              lines={linesOf(person)}
            />
          ))}
        </div>
      </div>
    </Floors>
  );
}
