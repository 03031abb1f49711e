/** Carries a field from where it is listed to a slot or a port. */
import {
  type PointerEvent as ReactPointerEvent,
  useCallback,
  useLayoutEffect,
  useRef,
} from 'react';
import { createStore, useStore } from 'zustand';
import type { Chip } from '../../base/document/form-values.ts';
import { pointAt } from './pointed-store.ts';

import styles from './Carried.module.css';

export interface Point {
  readonly x: number;
  readonly y: number;
}

interface DropTarget {
  /** By default it takes every field. */
  readonly takes?: ((chip: Chip) => boolean) | undefined;
  /** Is called for each move over the target, and without a point when the field leaves it. */
  readonly onOver?: ((chip: Chip, point: Point | undefined) => void) | undefined;
  readonly onDrop: (chip: Chip, point: Point) => void;
}

type Registered = { readonly current: DropTarget };

const START_PX = 4;
const EDGE_PX = 12;
const SCROLL_MS = 50;

const targets = new WeakMap<Element, Registered>();

const dragStore = createStore<{ chip?: Chip | undefined; over?: Registered | undefined }>(
  () => ({}),
);

const isDragging = (): boolean => dragStore.getState().chip !== undefined;

function targetAt({ x, y }: Point, chip: Chip): Registered | undefined {
  for (let at = document.elementFromPoint(x, y); at !== null; at = at.parentElement) {
    const target = targets.get(at);
    if (target !== undefined && target.current.takes?.(chip) !== false) return target;
  }
  return undefined;
}

/** A copy of the source's chip, with its value. */
function carriedOf(source: HTMLElement): HTMLElement {
  const carried = document.createElement('div');
  const chip = source.querySelector('[data-kind]') ?? source;
  const value = document.createElement('span');
  value.textContent = source.querySelector('[data-value]')?.textContent ?? '';
  carried.className = styles['carried'] ?? '';
  carried.ariaHidden = 'true';
  carried.style.background = getComputedStyle(chip).color;
  carried.append(...Array.from(chip.childNodes, (node) => node.cloneNode(true)), value);
  return carried;
}

/** Scrolls a form whose upper or lower edge the field is held at. Returns whether it has moved. */
function scrollAt({ x, y }: Point): boolean {
  for (let at = document.elementFromPoint(x, y); at !== null; at = at.parentElement) {
    if (getComputedStyle(at).overflowY !== 'auto' || at.querySelector('[data-slot]') === null)
      continue;
    const [{ top, bottom }, before] = [at.getBoundingClientRect(), at.scrollTop];
    at.scrollBy(0, y < top + EDGE_PX ? -EDGE_PX : y > bottom - EDGE_PX ? EDGE_PX : 0);
    return at.scrollTop !== before;
  }
  return false;
}

const swallow = (event: Event): void => event.stopPropagation();

function carry(chip: Chip, source: HTMLElement, from: Point): void {
  const listening = new AbortController();
  const options = { signal: listening.signal, capture: true };
  let carried: HTMLElement | undefined;
  let last = from;
  const scrolling = setInterval(() => carried && scrollAt(last) && hover(last), SCROLL_MS);
  function hover(point: Point | undefined) {
    const [before, over] = [dragStore.getState().over, point && targetAt(point, chip)];
    if (before !== over) before?.current.onOver?.(chip, undefined);
    over?.current.onOver?.(chip, point);
    dragStore.setState({ chip: point && chip, over });
  }
  function end(point?: Point) {
    listening.abort();
    clearInterval(scrolling);
    if (carried === undefined) return;
    carried.remove();
    document.body.removeAttribute('data-carrying');
    hover(undefined);
    pointAt(undefined);
    // A drag that ends on its source is no click.
    addEventListener('click', swallow, true);
    setTimeout(() => removeEventListener('click', swallow, true));
    if (point !== undefined) targetAt(point, chip)?.current.onDrop(chip, point);
  }
  function move({ clientX: x, clientY: y }: PointerEvent) {
    if (carried === undefined && Math.hypot(x - from.x, y - from.y) < START_PX) return;
    carried ??= document.body.appendChild(carriedOf(source));
    document.body.toggleAttribute('data-carrying', true);
    carried.style.left = `${x}px`;
    carried.style.top = `${y}px`;
    pointAt(chip);
    last = { x, y };
    hover(last);
  }
  function cancelOnEscape(event: KeyboardEvent) {
    if (event.key !== 'Escape' || carried === undefined) return;
    event.stopPropagation();
    end();
  }
  addEventListener('pointermove', move, options);
  addEventListener('pointerup', ({ clientX: x, clientY: y }) => end({ x, y }), options);
  addEventListener('pointercancel', () => end(), options);
  addEventListener('keydown', cancelOnEscape, options);
}

/** Props that light the field's source while it is pointed at, or has the focus. */
export function pointField(chip: Chip) {
  const point = (at: Chip | undefined) => () => {
    if (!isDragging()) pointAt(at);
  };
  const [enter, leave] = [point(chip), point(undefined)];
  return { onPointerEnter: enter, onPointerLeave: leave, onFocus: enter, onBlur: leave };
}

/** Props for an element from which the field can be dragged. Its `[data-value]` is carried along. */
export const dragField = (chip: Chip) => ({
  ...pointField(chip),
  onPointerDown({ button, currentTarget, clientX: x, clientY: y }: ReactPointerEvent<HTMLElement>) {
    if (button === 0) carry(chip, currentTarget, { x, y });
  },
  // The focus stays in its slot, and the drag selects no text.
  onMouseDown: (event: { preventDefault: () => void }) => event.preventDefault(),
});

/** `dragged` is the field in the hand, if this target would take it. */
export function useFieldDrop(target: DropTarget) {
  const latest = useRef(target);
  useLayoutEffect(() => {
    latest.current = target;
  });
  const ref = useCallback((element: Element | null) => {
    if (element !== null) targets.set(element, latest);
  }, []);
  const chip = useStore(dragStore, (state) => state.chip);
  const isOver = useStore(dragStore, ({ over }) => over === latest);
  return { ref, isOver, dragged: chip && target.takes?.(chip) !== false ? chip : undefined };
}
