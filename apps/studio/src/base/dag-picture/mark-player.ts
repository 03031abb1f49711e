/**
 * Decides when and where the marks of sampled runs move through a picture. `MarkCanvas` paints them. The
 * routes are read from the page, so they hold for every form of the floors.
 */
import type { SampledRun } from '@stormglass/contract';
import { colourOfMark, MarkCanvas, type MarkName } from './mark-canvas.ts';
import { pointsOfPath } from './route-points.ts';
import { MARKS_MAX, type Sample, spacingMsOf, type Trip, tripsOf } from './trips.ts';
import { type Sides, wayDown } from './way-down.ts';

const FLASH_MS = { plain: 300, lost: 1_200 };
/** Each step of a flash repaints its card, so it fades in steps of this length and not in every frame. */
const FLASH_STEP_MS = 100;
/** Frames come about once a second. */
const JITTER_MS = 250;

const named = (attribute: string, value = ''): string =>
  `[data-${attribute}="${CSS.escape(value)}"]`;

export class MarkPlayer {
  readonly #picture: Element;
  /** The runs of the newest sample. */
  #runs = new Map<string, SampledRun>();
  /** The runs that are on their way, as the newest sample that had them tells them. */
  readonly #moving = new Map<string, SampledRun>();
  readonly #timers = new Set<ReturnType<typeof setTimeout>>();
  readonly #framesPerSecond: number | undefined;
  #canvas: MarkCanvas | undefined;
  #freeAtMs = 0;

  /** @param framesPerSecond limits the frames that are painted; by default all of the display's are */
  constructor(picture: Element, framesPerSecond?: number) {
    this.#picture = picture;
    this.#framesPerSecond = framesPerSecond;
  }

  /** Starts the new runs of the newest second that has any, spread over one second. */
  play(sample: Sample): void {
    this.#canvas?.forgetColours();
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
    this.#canvas?.remove();
    this.#canvas = undefined;
    for (const all of [this.#timers, this.#moving]) all.clear();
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
    const trips = this.#find(named('layer', 'trips'));
    const layer = way === 'line' ? this.#find(named('layer', 'runs')) : trips;
    const path = (this.#canvas?.size ?? 0) < MARKS_MAX ? this.#pathOf(trip) : undefined;
    if (trips === null || !(layer instanceof SVGGraphicsElement) || path === undefined) return;
    const judged = this.#moving.get(invocation)?.events.find(({ seq }) => seq === event.seq);
    const mark = judged?.kind === 'storage.merged' && judged.lost === true ? 'lost' : trip.mark;
    const durationMs = mark === 'lost' ? 2 * trip.ms : trip.ms;
    // Among many nodes, strong routes would hide the DAG's own lines.
    const routeOpacity = this.#picture.matches('[data-floors="strips"]') ? 0.15 : 0.4;
    this.#canvas ??= new MarkCanvas(trips, this.#framesPerSecond);
    const hide = this.#canvas.add({
      mark,
      route: pointsOfPath(path),
      pannedLayer: way === 'line' ? layer : undefined,
      routeOpacity: way === 'line' ? 0 : routeOpacity,
      isBack,
      startMs: performance.now(),
      durationMs,
    });
    // Tests cannot read the canvas. An element for each mark would make the browser match its styles again.
    const detail = { mark, way, run: invocation, seq: event.seq };
    this.#picture.dispatchEvent(new CustomEvent('mark-started', { detail }));
    this.#after(durationMs, () => {
      hide();
      if (!isBack && 'key' in event) this.#flash(trip, event.key, mark);
    });
  }

  #flash(trip: Trip, key: string, mark: MarkName): void {
    const floor = trip.way === 'store' ? this.#find('[data-deep]') : this.#cacheOf(trip);
    const backgroundColor = `color-mix(in srgb, ${colourOfMark(mark)} 18%, transparent)`;
    const duration = FLASH_MS[mark === 'lost' ? 'lost' : 'plain'];
    const easing = `steps(${duration / FLASH_STEP_MS})`;
    floor
      ?.querySelector(named('key', key))
      ?.animate([{ offset: 0, backgroundColor }], { duration, easing });
  }
}
