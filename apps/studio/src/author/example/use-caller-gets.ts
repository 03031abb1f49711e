/** The status with which an endpoint will answer the current example. */
import type { HttpTrigger } from '@stormglass/contract';
import { sinksOf } from '@stormglass/core';
import { useShallow } from 'zustand/shallow';
import { type Card, START } from '../../base/blocks/drawing.ts';
import type { Preview } from '../../base/blocks/preview.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { usePlayed } from './example-store.ts';
import { handlingOf } from './failures.ts';

export interface CallerGets {
  /** Absent if that depends on code, or on a value that the example does not know. */
  readonly status: number | undefined;
  /** Such as `, since this example waits`. */
  readonly reason: string;
}

export function callerGetsOf(
  { document, drawing: { cards, cardById, precedence } }: Sketch,
  preview: Preview,
  http: HttpTrigger | undefined,
): CallerGets {
  const { respondWith } = document;
  const on = (way: 'runs' | 'maybe') =>
    cards.filter(({ id }) => preview.cards.get(id)?.way === way);
  const [runs, maybe] = [on('runs'), on('maybe')];
  if (http?.async === true) return { status: 202, reason: ' immediately' };
  if (preview.cards.get(START)?.error !== undefined)
    return { status: 400, reason: ', since this example lacks a field' };
  if (runs.some(({ id }) => preview.cards.get(id)?.error?.mayShowAtCommit === true))
    return { status: undefined, reason: '' };
  const waits = runs.filter(({ kind, node }) => kind === 'wait' && node.wait?.timeoutMs !== 0);
  // A run suspends only when nothing else can run. It knows that a failure is not handled once it has
  // skipped the handlers.
  const showsBeforeWait = ({ id }: Card) =>
    [id, ...(preview.cards.get(id)?.handlers ?? [])].every((one) => {
      const before = precedence.before(cardById.get(one)?.entry ?? one);
      return !waits.some((wait) => before.has(wait.id));
    });
  const early = runs.filter(showsBeforeWait);
  const failing = early.filter(({ id }) => (handlingOf(preview, id) ?? 'handled') !== 'handled');
  if (failing.length > 0) {
    const isCertain = failing.some(({ id }) => handlingOf(preview, id) === 'unhandled');
    const ofCaller = new Set(
      failing.map(({ id }) => preview.cards.get(id)?.error?.isOfCaller === true),
    );
    // Of two failures side by side, either may come first.
    if (!isCertain || ofCaller.size > 1) return { status: undefined, reason: '' };
    return ofCaller.has(true)
      ? { status: 400, reason: ', since a field of this example does not fit' }
      : { status: 500, reason: ', since this example fails' };
  }
  if (waits.length > 0) return { status: 202, reason: ', since this example waits' };
  const hasWait = runs.some(({ kind }) => kind === 'wait');
  const isOpen = maybe.some(({ id, kind }) => kind === 'wait' || respondWith?.includes(id));
  const responder = runs.find(({ id }) => respondWith?.includes(id));
  if (isOpen || respondWith === undefined || hasWait || runs.length === 0)
    return { status: undefined, reason: '' };
  if (responder === undefined) {
    const [sink = '', other] = sinksOf(document);
    const { way, result } = preview.cards.get(sink) ?? {};
    if (other !== undefined) return { status: 200, reason: ', with the last results' };
    if (way === 'maybe') return { status: undefined, reason: '' };
    return way === 'runs' && result !== undefined
      ? { status: 200, reason: ', with the last result' }
      : { status: 204, reason: ', with no body' };
  }
  return {
    status: responder.form?.block === 'respond' ? responder.form.status : undefined,
    reason: '',
  };
}

export function useCallerGets(http: HttpTrigger | undefined): CallerGets {
  const sketch = useSketch();
  return usePlayed(useShallow((preview) => callerGetsOf(sketch, preview, http)));
}
