/**
 * Paints the moving marks of a picture on one canvas. Animated SVG elements would cost a pass over the page's
 * styles in every frame, which fills the main thread under traffic.
 */
import { type MarkKind, markShapes } from '../ui/mark-shapes.ts';
import { pointAt, pointsBetween, type RoutePoints } from './route-points.ts';

export type MarkName = 'run' | MarkKind;

export interface MovingMark {
  readonly mark: MarkName;
  readonly route: RoutePoints;
  /** The SVG layer in whose coordinates the route is, if it can be panned. Else they are the picture's. */
  readonly pannedLayer: SVGGraphicsElement | undefined;
  /** The opacity of the line along the whole route. */
  readonly routeOpacity: number;
  readonly isBack: boolean;
  readonly startMs: number;
  readonly durationMs: number;
}

/** The lengths in pixels of the strokes that make a mark's fading trail. */
const TRAILS = [84, 52, 24];
/** A mark stays this many pixels from the ends of its route, where a node or a card would cover it. */
const INSET = 9;

export const colourOfMark = (mark: MarkName): string =>
  mark === 'run' ? 'var(--mark-run)' : markShapes[mark].colour;

/** Starts gently and slows down before the end. */
const eased = (share: number): number => 0.3 * share + 0.7 * share * share * (3 - 2 * share);

const shapePaths = new Map<MarkKind, Path2D>();

export class MarkCanvas {
  readonly #canvas = document.createElement('canvas');
  readonly #context = this.#canvas.getContext('2d');
  readonly #marks = new Set<MovingMark>();
  readonly #colours = new Map<string, string>();
  readonly #frameMs: number;
  #frame: number | undefined;
  #paintedMs = 0;

  /**
   * @param layer the canvas follows this element, and takes its place in the picture from its classes
   * @param framesPerSecond at most this many frames are painted
   */
  constructor(layer: Element, framesPerSecond = Infinity) {
    // Frames of the display come a little early or late.
    this.#frameMs = 1_000 / framesPerSecond - 4;
    this.#canvas.className = layer.getAttribute('class') ?? '';
    this.#canvas.ariaHidden = 'true';
    this.#canvas.dataset['mark'] = 'moving';
    layer.after(this.#canvas);
  }

  get size(): number {
    return this.#marks.size;
  }

  /** Shows the mark until the returned function is called. */
  add(mark: MovingMark): () => void {
    this.#marks.add(mark);
    this.#frame ??= requestAnimationFrame(this.#onFrame);
    return () => void this.#marks.delete(mark);
  }

  /** Makes the next frame read the theme's colours again. */
  forgetColours(): void {
    this.#colours.clear();
  }

  remove(): void {
    if (this.#frame !== undefined) cancelAnimationFrame(this.#frame);
    this.#canvas.remove();
  }

  readonly #onFrame = (): void => {
    const nowMs = performance.now();
    const isLast = this.#marks.size === 0;
    this.#frame = isLast ? undefined : requestAnimationFrame(this.#onFrame);
    if (this.#context === null || (!isLast && nowMs - this.#paintedMs < this.#frameMs)) return;
    this.#paintedMs = nowMs;
    this.#paint(this.#context, nowMs);
  };

  #paint(context: CanvasRenderingContext2D, nowMs: number): void {
    const canvas = this.#canvas;
    const box = canvas.getBoundingClientRect();
    const width = Math.round(box.width * devicePixelRatio);
    const height = Math.round(box.height * devicePixelRatio);
    if (canvas.width !== width || canvas.height !== height)
      Object.assign(canvas, { width, height });
    context.resetTransform();
    context.clearRect(0, 0, width, height);
    context.scale(devicePixelRatio, devicePixelRatio);
    context.lineJoin = 'round';
    for (const [layer, marks] of Map.groupBy(this.#marks, ({ pannedLayer }) => pannedLayer)) {
      context.save();
      if (layer !== undefined) enterLayer(context, layer, box);
      for (const mark of marks) this.#paintMark(context, mark, nowMs);
      context.restore();
    }
    // Where caches stand in several rows, a route passes behind the cards of the others.
    for (const card of canvas.parentElement?.querySelectorAll(
      '[data-workers], [data-over-marks]',
    ) ?? []) {
      const covered = card.getBoundingClientRect();
      context.clearRect(covered.x - box.x, covered.y - box.y, covered.width, covered.height);
    }
  }

  #paintMark(context: CanvasRenderingContext2D, moving: MovingMark, nowMs: number): void {
    const { mark, route, routeOpacity, isBack, startMs, durationMs } = moving;
    const share = Math.min(1, (nowMs - startMs) / durationMs);
    const inset = Math.min(INSET, route.length / 4);
    const distance = inset + (route.length - 2 * inset) * eased(isBack ? 1 - share : share);
    const stroke = (from: number, to: number, lineWidth: number, globalAlpha: number): void => {
      Object.assign(context, { lineWidth, globalAlpha });
      context.beginPath();
      for (const { x, y } of pointsBetween(route, from, to)) context.lineTo(x, y);
      context.stroke();
    };
    context.strokeStyle = this.#colourOf(colourOfMark(mark));
    if (routeOpacity > 0) stroke(0, route.length, 1.5, routeOpacity);
    for (const trail of TRAILS) stroke(distance, distance + (isBack ? trail : -trail), 3.5, 0.26);
    const { x, y } = pointAt(route, distance);
    context.save();
    context.translate(x, y);
    this.#paintShape(context, mark);
    context.restore();
  }

  #paintShape(context: CanvasRenderingContext2D, mark: MarkName): void {
    const colour = this.#colourOf(colourOfMark(mark));
    const disc = (radius: number, fillStyle: string, globalAlpha = 1): void => {
      Object.assign(context, { fillStyle, globalAlpha });
      context.beginPath();
      context.arc(0, 0, radius, 0, 2 * Math.PI);
      context.fill();
    };
    disc(mark === 'lost' ? 22 : 14, colour, 0.16);
    if (mark === 'run') {
      disc(8, this.#colourOf('var(--surface-canvas)'));
      disc(6, colour);
      return;
    }
    if (mark === 'lost') disc(10, this.#colourOf('var(--surface-page)'));
    const { path: pathData, drawn } = markShapes[mark];
    const path = shapePaths.get(mark) ?? new Path2D(pathData);
    shapePaths.set(mark, path);
    const scale = mark === 'lost' ? 2.2 : 1.65;
    context.transform(scale, 0, 0, scale, -6 * scale, -6 * scale);
    const surface = this.#colourOf('var(--surface-raised)');
    context.globalAlpha = 1;
    if (drawn === 'filled') {
      // The rim keeps a dark mark visible on the store's floor.
      Object.assign(context, { strokeStyle: surface, fillStyle: colour, lineWidth: 1.2 });
      context.stroke(path);
      context.fill(path);
    } else {
      Object.assign(context, { strokeStyle: colour, fillStyle: surface, lineWidth: 1.5 });
      context.fill(path);
      context.stroke(path);
    }
  }

  /** Resolves a CSS colour, since a canvas knows no custom properties. */
  #colourOf(css: string): string {
    let colour = this.#colours.get(css);
    if (colour === undefined) {
      this.#canvas.style.color = css;
      colour = getComputedStyle(this.#canvas).color;
      this.#colours.set(css, colour);
    }
    return colour;
  }
}

/** Takes over the layer's pan and zoom, and clips to the part of the graph that is in view. */
function enterLayer(context: CanvasRenderingContext2D, layer: SVGGraphicsElement, box: DOMRect) {
  const view = layer.closest('.react-flow')?.getBoundingClientRect() ?? box;
  context.translate(-box.left, -box.top);
  context.beginPath();
  context.rect(view.left, view.top, view.width, view.height);
  context.clip();
  const { a, b, c, d, e, f } = layer.getScreenCTM() ?? new DOMMatrix();
  context.transform(a, b, c, d, e, f);
}
