/**
 * Moves the marks of sampled runs through a picture. Script runs only when a trip begins or ends: in between
 * the browser animates. The ways are read from the page, so they hold for every form of the floors.
 */
import type { SampledRun } from '@stormglass/contract';
import { markShapes } from '../ui/mark-shapes.ts';
import { MARKS_MAX, type Sample, spacingMsOf, type Trip, tripsOf } from './trips.ts';
import { type Sides, wayDown } from './way-down.ts';
import styles from './Motion.module.css';

const EASING = 'cubic-bezier(0.35, 0.15, 0.5, 0.9)';
/** The lengths in pixels of the strokes that make a mark's fading trail. */
const TRAILS = [84, 52, 24];
/** A mark stays this many pixels from the ends of its way, where a node or a card would cover it. */
const INSET = 9;
const FLASH_MS = { plain: 300, lost: 1_200 };
/** Frames come about once a second. */
const JITTER_MS = 250;

type MarkName = Trip['mark'] | 'lost';

function drawn<Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  parent: Element,
  attributes: Record<string, string | number | undefined>,
) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes))
    if (value !== undefined) element.setAttribute(name, String(value));
  parent.append(element);
  return element;
}

const colourOf = (mark: MarkName): string =>
  mark === 'run' ? 'var(--mark-run)' : markShapes[mark].colour;

function drawMark(group: SVGGElement, mark: MarkName): SVGGElement {
  const mover = drawn('g', group, { class: styles['mover'] });
  drawn('circle', mover, { r: mark === 'lost' ? 22 : 14, class: styles['halo'] });
  if (mark === 'run') drawn('circle', mover, { r: 7, class: styles['dot'] });
  else {
    if (mark === 'lost') drawn('circle', mover, { r: 10, fill: 'var(--surface-page)' });
    const { path, drawn: style } = markShapes[mark];
    const transform = `scale(${mark === 'lost' ? 2.2 : 1.65}) translate(-6 -6)`;
    drawn('path', mover, { d: path, transform, class: styles[style] });
  }
  return mover;
}

const named = (attribute: string, value = ''): string =>
  `[data-${attribute}="${CSS.escape(value)}"]`;

export class MarkPlayer {
  readonly #picture: Element;
  /** The runs of the newest sample. */
  #runs = new Map<string, SampledRun>();
  /** The runs that are on their way, as the newest sample that had them tells them. */
  readonly #moving = new Map<string, SampledRun>();
  readonly #timers = new Set<ReturnType<typeof setTimeout>>();
  readonly #marks = new Set<Element>();
  #freeAtMs = 0;

  constructor(picture: Element) {
    this.#picture = picture;
  }

  /** Starts the new runs of the newest second that has any, spread over one second. */
  play(sample: Sample): void {
    const known = this.#runs;
    this.#runs = new Map(sample.flatMap(({ runs }) => runs.map((run) => [run.invocation, run])));
    for (const [id, run] of this.#runs) if (this.#moving.has(id)) this.#moving.set(id, run);
    const fresh = sample.map(({ runs }) => runs.filter(({ invocation }) => !known.has(invocation)));
    const runs = fresh.findLast(({ length }) => length > 0) ?? [];
    for (const [at, run] of runs.entries())
      this.#after((1_000 * at) / runs.length, () => this.#start(run));
  }

  /** Takes all marks away. The runs that it has seen are not played again. */
  stop(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    for (const mark of this.#marks) mark.remove();
    for (const all of [this.#timers, this.#marks, this.#moving]) all.clear();
  }

  #after(delayMs: number, act: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      act();
    }, delayMs);
    this.#timers.add(timer);
  }

  #start(run: SampledRun): void {
    const { invocation } = run;
    if (performance.now() + JITTER_MS < this.#freeAtMs) return;
    this.#freeAtMs = Math.max(this.#freeAtMs, performance.now()) + spacingMsOf(run);
    this.#moving.set(invocation, this.#runs.get(invocation) ?? run);
    const trips = tripsOf(run);
    for (const trip of trips) this.#after(trip.atMs, () => this.#travel(invocation, trip));
    this.#after(Math.max(0, ...trips.map(({ atMs, ms }) => atMs + ms)), () =>
      this.#moving.delete(invocation),
    );
  }

  #find(selector: string): Element | null {
    return this.#picture.querySelector(selector);
  }

  #cacheOf({ worker = '' }: Trip): Element | null {
    return this.#find(`[data-workers~="${CSS.escape(worker)}"]`);
  }

  /**
   * SVG path data, in the coordinates of the trip's layer. A node that is panned out of view has no way
   * down.
   */
  #pathOf(trip: Trip): string | undefined {
    const { event, way } = trip;
    if (event.kind === 'function.triggered') {
      const lines = [
        ...this.#picture.querySelectorAll<SVGElement>(named('wire', `${event.from} ${event.to}`)),
      ];
      const line =
        lines.find(({ dataset }) => event.edges?.includes(Number(dataset['index']))) ?? lines[0];
      return line?.getAttribute('d') ?? undefined;
    }
    const frame = this.#picture.getBoundingClientRect();
    const cache = this.#cacheOf(trip)?.getBoundingClientRect();
    // A picture is hidden, and has no size, while the next screen's code loads.
    if (cache === undefined || frame.width === 0) return undefined;
    const middleOf = ({ left, width }: DOMRect) => Math.round(left + width / 2 - frame.left);
    if (way === 'store') {
      const store = this.#find('[data-deep] > :last-child')?.getBoundingClientRect();
      return store && `M${middleOf(cache)} ${cache.bottom - frame.top}V${store.top - frame.top}`;
    }
    const node =
      'node' in event ? this.#find(named('node', event.node))?.getBoundingClientRect() : undefined;
    if (node === undefined || node.bottom < frame.top || node.bottom > cache.top) return undefined;
    const from = middleOf(node);
    if (from < 0 || from > frame.width) return undefined;
    // Each node has its own place on a card, as near below it as can be.
    const to = Math.round(middleOf(cache) + (from / frame.width - 0.5) * 0.7 * cache.width);
    const inFrame = ({ left, right, top, bottom }: DOMRect): Sides => ({
      left: Math.round(left - frame.left),
      right: Math.round(right - frame.left),
      top: Math.round(top - frame.top),
      bottom: Math.round(bottom - frame.top),
    });
    const nodes = Array.from(this.#picture.querySelectorAll('[data-node]'), (element) =>
      inFrame(element.getBoundingClientRect()),
    );
    return wayDown(inFrame(node), nodes, { x: to, y: inFrame(cache).top });
  }

  #travel(invocation: string, trip: Trip): void {
    const { event, way, isBack = false } = trip;
    const layer = this.#find(named('layer', way === 'line' ? 'runs' : 'trips'));
    const path = this.#marks.size < MARKS_MAX ? this.#pathOf(trip) : undefined;
    if (layer === null || path === undefined) return;
    const judged = this.#moving.get(invocation)?.events.find(({ seq }) => seq === event.seq);
    const mark = judged?.kind === 'storage.merged' && judged.lost === true ? 'lost' : trip.mark;
    const group = drawn('g', layer, {
      'data-mark': mark,
      'data-way': way,
      'data-run': invocation,
      'data-seq': event.seq,
    });
    group.style.color = colourOf(mark);
    const duration = mark === 'lost' ? 2 * trip.ms : trip.ms;
    const timing = {
      duration,
      direction: isBack ? 'reverse' : 'normal',
      easing: EASING,
      fill: 'both',
    } as const;
    const length = drawn('path', group, {
      d: path,
      class: way === 'line' ? undefined : styles['way'],
    }).getTotalLength();
    const inset = Math.min(INSET, length / 4);
    const ends = [inset, length - inset];
    for (const trail of TRAILS) {
      const behind = isBack ? 0 : trail;
      drawn('path', group, {
        d: path,
        class: styles['trail'],
        'stroke-dasharray': `${trail} ${length + trail}`,
      }).animate({ strokeDashoffset: ends.map((at) => behind - at) }, timing);
    }
    const mover = drawMark(group, mark);
    mover.style.offsetPath = `path('${path}')`;
    mover.animate({ offsetDistance: ends.map((at) => `${at}px`) }, timing);
    this.#marks.add(group);
    this.#after(duration, () => {
      group.remove();
      this.#marks.delete(group);
      if (!isBack && 'key' in event) this.#flash(trip, event.key, mark);
    });
  }

  #flash(trip: Trip, key: string, mark: MarkName): void {
    const floor = trip.way === 'store' ? this.#find('[data-deep]') : this.#cacheOf(trip);
    const backgroundColor = `color-mix(in srgb, ${colourOf(mark)} 18%, transparent)`;
    floor
      ?.querySelector(named('key', key))
      ?.animate([{ offset: 0, backgroundColor }], FLASH_MS[mark === 'lost' ? 'lost' : 'plain']);
  }
}
