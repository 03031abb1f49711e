/** A round on the projector: whose update was lost, and why. The followers' phones show Buy meanwhile. */
import type { RoundState, ShopRepairs } from '@stormglass/contract';
import { QrCode, X } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { withBase } from '../../../base/address/base-path.ts';
import { lead, stopLeading } from '../../../base/class/class-actions.ts';
import {
  isInClass,
  isSeekingClass,
  mayPresent,
  useClass,
} from '../../../base/class/class-store.ts';
import { ClassNotice } from '../../../base/class/ClassNotice.tsx';
import { Invitation } from '../../../base/class/invite/Invitation.tsx';
import { levelWords } from '../../../base/text/levels.ts';
import { StormGlass } from '../../../base/ui/StormGlass.tsx';
import { usePageTitle } from '../../../base/ui/use-page-title.ts';
import { useKeys } from '../present/use-keys.ts';
import { Repairs } from './Repairs.tsx';
import { type Headline, headlineOf, remarksOn, TITLE } from './round-words.ts';
import { RoundPicture } from './RoundPicture.tsx';
import { comparedIn, leadingOf, stacksOf } from './stack-layout.ts';
import { useReplay } from './use-replay.ts';
import { useRoundActions } from './use-round-actions.ts';
import { useInLecture } from '../present/in-lecture.ts';
import { LectureControls } from './LectureControls.tsx';
import { nameOf, withShortNames } from './updates.ts';
import frame from '../present/Presenter.module.css';
import styles from './Buy.module.css';
import { pressOnce } from '../../../base/ui/press-once.ts';

const BEFORE_ROUNDS: Headline = {
  text: TITLE,
  detail: 'Each phone may run the shop once. A run reads the stock, and writes one less.',
};

const MOVES = new Map([
  ['ArrowRight', 1],
  ['PageDown', 1],
  ['ArrowLeft', -1],
  ['PageUp', -1],
]);
/** A lecture needs those keys for advancing. */
const MOVES_IN_LECTURE = new Map([
  ['ArrowDown', 1],
  ['ArrowUp', -1],
]);

export function BuyWall({ onLeave }: { readonly onLeave: () => void }) {
  const { current, before } = useClass(({ rounds }) => rounds) ?? {};
  const here = useClass(({ people }) => people?.here);
  const isRefused = useClass((state) => !isSeekingClass(state) && !mayPresent(state));
  const mayLead = useClass((state) => isInClass(state) && mayPresent(state));
  const [isInviting, setInviting] = useState(false);
  const invite = () => setInviting(true);
  const lecture = useInLecture();
  const isAlone = lecture === undefined;
  usePageTitle(lecture?.title ?? TITLE);
  useKeys(lecture?.notes, (key) => (key === 'i' ? invite() : key === 'Escape' && onLeave()));
  useEffect(() => (isRefused ? onLeave() : undefined), [isRefused, onLeave]);
  useEffect(() => {
    if (mayLead) lead({ space: 'class', buy: true });
    // A lecture leads on with its next item.
    return isAlone ? stopLeading : undefined;
  }, [mayLead, isAlone]);
  return (
    <div className={`${frame['presenter']} ${styles['wall']}`}>
      <header>
        <StormGlass size={32} />
        <b>{lecture?.title ?? TITLE}</b>
        {lecture && <span className="ellipsis">Real runs. Only their timing is arranged</span>}
        <nav aria-label="Presenting">
          <button type="button" title="Invitation (I)" aria-label="Invitation (I)" onClick={invite}>
            <QrCode size="1.1em" aria-hidden />
          </button>
          <button type="button" title="Leave (Esc)" aria-label="Leave (Esc)" onClick={onLeave}>
            <X size="1.1em" aria-hidden />
          </button>
        </nav>
        {here !== undefined && (
          <span>
            <b>{here}</b> here
          </span>
        )}
      </header>
      {current === undefined ? (
        <main>
          <Head headline={BEFORE_ROUNDS} />
          <RoundPicture
            round={undefined}
            shown={undefined}
            moving={[]}
            stacks={[]}
            chosen={undefined}
            pair={[]}
            onChoose={() => undefined}
          />
        </main>
      ) : (
        <Round key={current.round} round={current} before={before} />
      )}
      {lecture ? (
        <LectureControls lecture={lecture} round={current} />
      ) : mayLead ? (
        <Controls round={current} />
      ) : (
        <footer>
          <p>A round needs a class.</p>
          <button type="button" data-due onClick={invite}>
            Show the code
          </button>
        </footer>
      )}
      {isInviting && <Invitation size="full" onClose={() => setInviting(false)} />}
      <ClassNotice />
    </div>
  );
}

function Head({
  headline,
  children,
}: {
  readonly headline: Headline;
  readonly children?: ReactNode;
}) {
  const { text, verdict, tone, detail } = headline;
  return (
    <div role="status">
      <h1>
        {text} <span data-tone={tone}>{verdict}</span>
      </h1>
      <p>
        {detail} {children}
      </p>
    </div>
  );
}

interface RoundProps {
  readonly round: RoundState;
  readonly before: RoundState | undefined;
}

function Round({ round: whole, before }: RoundProps) {
  const round = useMemo(() => ({ ...whole, taps: withShortNames(whole.taps ?? []) }), [whole]);
  const [chosenId, choose] = useState<string>();
  const { shown, moving } = useReplay(round);
  const stacks = stacksOf(shown.taps ?? []);
  const chosen = stacks.find(({ id }) => id === chosenId) ?? leadingOf(stacks);
  const lecture = useInLecture();
  const why = useRef<HTMLAnchorElement>(null);
  useKeys(lecture?.notes, (key) => {
    if (key === 'y') why.current?.click();
    const next =
      stacks[
        stacks.findIndex((stack) => stack === chosen) +
          ((lecture ? MOVES_IN_LECTURE : MOVES).get(key) ?? Infinity)
      ];
    if (next !== undefined) choose(next.id);
  });
  const pair = chosen === undefined ? [] : comparedIn(stacks, chosen);
  const [own, other] = pair.length > 0 ? pair.toReversed() : (chosen?.taps.slice(0, 1) ?? []);
  const run = own?.invocation;
  // The names travel in the fragment, which no server and no log gets.
  const query =
    own === undefined || other?.invocation === undefined
      ? ''
      : `?${new URLSearchParams({ t: 'live', key: round.key, with: other.invocation })}#${new URLSearchParams({ a: nameOf(other), b: nameOf(own) })}`;
  return (
    <main>
      <Head headline={headlineOf(shown, before)}>
        {remarksOn(shown)}{' '}
        {run !== undefined && (
          <a
            ref={why}
            title="Why? (Y)"
            href={withBase(`/s/class/d/${encodeURIComponent(round.dag)}/r/${run}${query}`)}
            target="_blank"
            rel="noreferrer"
          >
            Why?
          </a>
        )}
      </Head>
      <RoundPicture
        round={round}
        shown={shown}
        moving={moving}
        stacks={stacks}
        chosen={chosen}
        pair={pair}
        onChoose={choose}
      />
    </main>
  );
}

function Controls({ round }: { readonly round: RoundState | undefined }) {
  const { isBusy, findRepairs, open, openWithRepair } = useRoundActions();
  const [found, setFound] = useState<ShopRepairs>();
  const needsRepair = (round?.counts.lost ?? 0) > 0;
  return (
    <footer>
      <p>
        {round && `Round ${round.round} · `}Real runs. Only their timing is arranged: those that
        start together wait for each other before they commit.
      </p>
      {round && (
        <span>
          Level <b>{levelWords(round.consistency)}</b>
          {round.repair === 'update' && (
            <>
              , with <b>cloud.update</b>
            </>
          )}
        </span>
      )}
      <button
        type="button"
        data-due={!needsRepair}
        aria-disabled={isBusy}
        onClick={() => isBusy || void pressOnce(() => openWithRepair(round?.repair))}
      >
        {round === undefined ? 'Open a round' : 'Next round'}
      </button>
      {round && (
        <button
          type="button"
          data-due={needsRepair}
          aria-disabled={isBusy}
          onClick={() => isBusy || void pressOnce(() => findRepairs().then(setFound))}
        >
          {round.repair === undefined ? 'Repair it' : 'Other repairs'}
        </button>
      )}
      {round && found && (
        <Repairs
          found={found}
          nextRound={round.round + 1}
          isRepaired={round.repair !== undefined}
          onChoose={(repair) => {
            setFound(undefined);
            void open(repair);
          }}
          onClose={() => setFound(undefined)}
        />
      )}
    </footer>
  );
}
