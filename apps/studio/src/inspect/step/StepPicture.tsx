/** The picture of a step: its panes, over the caches and the store with the followed key. */
import { compareVersions, type Timeline } from '@stormglass/contract';
import { type ReactNode, use, useLayoutEffect } from 'react';
import { keyAddress } from '../../base/address/addresses.ts';
import type { SmallVectors } from '../../base/clock-glyph/small-vectors.ts';
import { VectorChips } from '../../base/clock-glyph/VectorChips.tsx';
import { withPrimes } from '../../base/clock-glyph/Version.tsx';
import type { CacheCard } from '../../base/picture/floors.ts';
import { Picture, TopFloor } from '../../base/picture/Picture.tsx';
import { vectorsInRun, versionInRun } from '../../base/run/marks/access-versions.ts';
import { Mark } from '../../base/run/marks/Mark.tsx';
import { capital, namesText } from '../../base/text/phrases.ts';
import { shortValue } from '../../base/text/short-value.ts';
import { useBox } from '../../base/ui/use-box.ts';
import { type Contrast, type Floors, type Held, NAME_LENGTH_MAX } from './floors.ts';
import styles from './StepPicture.module.css';

/** The pixels of a pane's heading and four lines. The lower floors may have the rest. */
const PANES_HEIGHT_MIN = 200;
const NARROW = 860;
/** A longer value is no figure, and gets smaller type. */
const FIGURE_LENGTH_MAX = 8;

function Panes({ children }: { readonly children: ReactNode }) {
  const askFor = use(TopFloor)?.askFor;
  const [{ width }, ref] = useBox();
  // On a narrow screen the picture grows with its floors.
  const wanted = width < NARROW ? 0 : PANES_HEIGHT_MIN;
  useLayoutEffect(() => askFor?.(wanted), [askFor, wanted]);
  return (
    <TopFloor value={undefined}>
      <div ref={ref} className={styles['panes']}>
        {children}
      </div>
    </TopFloor>
  );
}

/** The part of a long value from where it differs from its rival. */
function excerptOf(preview: string, rival: string | undefined): string {
  if (rival === undefined || rival === preview || preview.length <= FIGURE_LENGTH_MAX * 2)
    return shortValue(preview);
  let same = 0;
  while (same < preview.length && preview[same] === rival[same]) same += 1;
  const start = preview.slice(0, same).search(/[\p{L}\d.]*$/u);
  return start < FIGURE_LENGTH_MAX ? shortValue(preview) : shortValue(`…${preview.slice(start)}`);
}

function Value({ preview, rival }: Pick<Held, 'preview'> & { readonly rival: string | undefined }) {
  const text = excerptOf(preview ?? '', rival);
  return (
    <b
      className={styles['value']}
      title={text === preview ? text : `${text}\n${preview}`}
      data-long={text.length > FIGURE_LENGTH_MAX || undefined}
    >
      {text}
    </b>
  );
}

function verdictOf({ kind, pair: [one, other] }: Contrast, { columns, countsOf }: SmallVectors) {
  if (kind === 'stale')
    return ['Stale', `${capital(other.name)} has a newer version.`, `${one.name} has not seen it.`];
  const [own = [], others = []] = [countsOf(one.version), countsOf(other.version)];
  const aheadIn = (a: readonly number[], b: readonly number[]) =>
    namesText(columns.filter((_, at) => (a[at] ?? 0) > (b[at] ?? 0)).map(({ name }) => name));
  if (kind === 'timestamps') {
    const later = compareVersions(one.version, other.version) === 'after' ? one : other;
    return ['Last writer wins', 'Neither saw the other.', `The later time, ${later.name}’s, wins.`];
  }
  const [first, second] = one.name === other.name ? ['One', 'the other'] : [one.name, other.name];
  const ahead = `${first} is ahead in ${aheadIn(own, others)}, ${second} in ${aheadIn(others, own)}.`;
  return ['Concurrent', ahead, 'Neither saw the other.'];
}

interface StepPictureProps {
  readonly timeline: Timeline;
  /** Absent if the run touched no key. */
  readonly floors: Floors | undefined;
  /** The worker of the current event. */
  readonly worker: string | undefined;
  readonly isLow: boolean;
  readonly children: ReactNode;
}

export function StepPicture({ timeline, floors, worker, isLow, children }: StepPictureProps) {
  const {
    key = '',
    caches = new Map<string, readonly Held[]>(),
    stored = [],
    siblings = 0,
    contrast,
  } = floors ?? {};
  const pair = contrast?.pair ?? [];
  const vectors = vectorsInRun(timeline, key, [...pair, ...[...caches.values()].flat(), ...stored]);
  const shownOf = ({ preview, version }: Held, size?: 'big' | 'small') => {
    const shown = Object.keys(version).length > 0 && versionInRun(timeline, key, version);
    const at = pair.findIndex((one) => compareVersions(one.version, version) === 'same');
    return {
      value: <Value preview={preview} rival={at < 0 ? undefined : pair[1 - at]?.preview} />,
      vector: shown && <VectorChips {...shown} vectors={vectors} {...(size && { size })} />,
    };
  };
  const holders = pair.map(({ version }) =>
    caches
      .keys()
      .find((name) => compareVersions(caches.get(name)?.[0]?.version ?? {}, version) === 'same'),
  );
  // Two cards that lead with the two versions stand on both sides of the verdict. Else the verdict has them.
  const isFlanked = new Set(holders.filter(Boolean)).size === 2;
  const only = caches.has(worker ?? '') ? worker : caches.keys().next().value;
  const workers = [...caches.keys()].filter(
    (name) => !contrast || (isFlanked ? holders.includes(name) : name === only),
  );
  const [title, ...sentences] = contrast ? verdictOf(contrast, vectors) : [];
  const size = vectors.columns.length > 3 || workers.length > 2 ? undefined : 'big';
  const [first = '', second = ''] = workers;
  const writers = namesText([...new Set(stored.map(({ name }) => name).filter(Boolean))]);
  const cardOf = (name: string): CacheCard => {
    const rows = caches.get(name)?.slice(0, 2) ?? [];
    const [lead] = rows;
    // The heading takes the words of a write that has no room for them beside its value.
    const isLong = (lead?.preview?.length ?? 0) > FIGURE_LENGTH_MAX;
    const isCrowded =
      vectors.columns.length > 2 ||
      workers.length > 2 ||
      isLong ||
      (lead?.name.length ?? 0) > NAME_LENGTH_MAX;
    const words = lead?.mark && isCrowded && lead.label;
    // Beside a verdict that has both versions, the card has little room.
    const isAside = contrast !== undefined && !isFlanked;
    return {
      worker: name,
      isCurrent: name === worker,
      summary:
        lead === undefined
          ? 'no copy seen'
          : isLow
            ? shownOf(lead, 'small').vector
            : words && (
                <>
                  {lead.mark && <Mark kind={lead.mark} size={13} />} {words}
                </>
              ),
      held: rows.map((held, at) => ({
        key,
        label:
          at === 0 && words
            ? ''
            : isCrowded
              ? held.label.replace('the copy that ', '')
              : held.label,
        mark: at === 0 && words ? undefined : held.mark,
        ...shownOf(
          held,
          at === 0 && !isAside ? size : vectors.columns.length > 3 ? 'small' : undefined,
        ),
        ...(isAside && isLong && { value: undefined }),
      })),
    };
  };
  return (
    <div
      className={styles['frame']}
      data-low={isLow || undefined}
      data-reversed={
        (workers.length === 2 && first.localeCompare(second, 'en', { numeric: true }) > 0) ||
        undefined
      }
    >
      <Picture
        className={styles['picture']}
        floors={isLow || floors === undefined ? 'strips' : undefined}
        noCaches={floors ? 'No cache has it yet.' : 'This run touched no key.'}
        noKeys={floors ? 'The trace does not show what it holds.' : 'Nothing went to the store.'}
        storeTitle=""
        caches={workers.map(cardOf)}
        between={
          contrast && (
            <div
              className={styles['verdict']}
              data-flanked={isFlanked || undefined}
              data-testid="step-verdict"
            >
              {!isFlanked && (
                <dl>
                  {pair.map((held, at) => (
                    <div key={at}>
                      <dt className="ellipsis" title={held.name}>
                        {held.name}
                      </dt>
                      <dd className="ellipsis">{shownOf(held).value}</dd>
                      <dd>{shownOf(held).vector}</dd>
                    </div>
                  ))}
                </dl>
              )}
              <p>
                <b>{title}</b>{' '}
                {sentences.map((sentence) => (
                  <span key={sentence}>{withPrimes(sentence)} </span>
                ))}
              </p>
            </div>
          )
        }
        store={
          stored.length === 0
            ? []
            : [
                {
                  key,
                  href: keyAddress(key),
                  isBad: siblings > 1,
                  note:
                    siblings > 1 ? `${siblings} concurrent values` : writers && `from ${writers}`,
                  values: stored.slice(0, 2).map((held) => shownOf(held, size)),
                },
              ]
        }
      >
        <Panes>{children}</Panes>
      </Picture>
    </div>
  );
}
