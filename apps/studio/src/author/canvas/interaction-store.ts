/**
 * The interaction in progress on the canvas. There is one at a time, and it is not part of the document.
 */
import type { DagEdge, DagNode, NodeId, NodePlace, Note } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import type { LinkSource, LinkTarget } from '../../base/document/lines.ts';
import type { Output } from '../../base/document/outputs.ts';
import type { BlockId } from '../library/blocks.ts';
import type { Refusal } from './connection-rule.ts';

/** Where a link that is being drawn begins. Its `node` is a card, or the start. */
export type LinkEnd =
  | ({ readonly kind: 'result' } & LinkSource)
  | ({ readonly kind: 'parameter' } & LinkTarget);

/** The targets of connecting by keyboard: ports and blocks, cards to come after, or ports for a loop. */
export type TargetKind = 'parameter' | 'after' | 'back';

/** The connection of a new card. Without either, the canvas chooses. */
export interface Destination {
  /** Its top left corner, if the user has pointed there. */
  readonly place?: NodePlace | undefined;
  readonly link?: LinkEnd | undefined;
  /** The key of the line that it goes into. */
  readonly line?: string | undefined;
  /** The box that it goes into, after the block `behind` or at the end. */
  readonly box?: NodeId | undefined;
  readonly behind?: NodeId | undefined;
}

export type Interaction =
  | { readonly kind: 'idle' }
  | { readonly kind: 'dragging-link'; readonly from: LinkEnd }
  | {
      readonly kind: 'picking-target';
      readonly from: NodeId;
      readonly output: Output;
      readonly offers: TargetKind;
      readonly targets: readonly LinkTarget[];
      readonly active: number;
    }
  | { readonly kind: 'repeating'; readonly node: NodeId; readonly backEdge: DagEdge }
  | { readonly kind: 'grouping'; readonly ids: ReadonlySet<NodeId> }
  | { readonly kind: 'setting-tries'; readonly nodes: readonly DagNode[] }
  | { readonly kind: 'renaming'; readonly node: NodeId }
  /** A new note has no text, and is not in the document yet. */
  | { readonly kind: 'writing-note'; readonly note: Note }
  /** The context menu of the note, or else of the selection. `at` is in pixels of the window. */
  | { readonly kind: 'menu'; readonly at: NodePlace; readonly note?: Note | undefined }
  | {
      readonly kind: 'adding';
      readonly to: Destination;
      /** Where the list opens, pixels from the corner of the canvas region. */
      readonly anchor: NodePlace;
      /** The list offers only what this entry needs: a DAG, or the name of a new function. */
      readonly block?: Extract<BlockId, 'dag' | 'new'>;
    };

export interface ShownRefusal extends Refusal {
  /** Pixels from the corner of the canvas region. */
  readonly x: number;
  readonly y: number;
}

interface CanvasState {
  readonly interaction: Interaction;
  /** The line that the dragged link will replace. */
  readonly movedLine: string | undefined;
  /** The line into which the dragged card or entry would be inserted. */
  readonly dropLine: string | undefined;
  readonly refusal: ShownRefusal | undefined;
  /** The text of the live region for screen readers. */
  readonly announcement: string;
  /** A visible, short-lived note, for actions whose effect is not obvious on the canvas. */
  readonly note: string | undefined;
}

export const interactionStore = createStore<CanvasState>(() => ({
  interaction: { kind: 'idle' },
  movedLine: undefined,
  dropLine: undefined,
  refusal: undefined,
  announcement: '',
  note: undefined,
}));

export const useInteraction = <T>(select: (state: CanvasState) => T): T =>
  useStore(interactionStore, select);

const REFUSAL_SHOWN_MS = 4_000;
const OFFER_SHOWN_MS = 20_000;
let refusalTimer: ReturnType<typeof setTimeout> | undefined;

export function interact(interaction: Interaction): void {
  interactionStore.setState({ interaction });
}

export const stopInteraction = (): void => interact({ kind: 'idle' });

export const announce = (announcement: string): void => interactionStore.setState({ announcement });

const NOTE_SHOWN_MS = 4_000;
let noteTimer: ReturnType<typeof setTimeout> | undefined;

/** Shows a note on the canvas and announces it to screen readers. */
export function showNote(sentence: string): void {
  clearTimeout(noteTimer);
  interactionStore.setState({ announcement: sentence, note: sentence });
  noteTimer = setTimeout(() => interactionStore.setState({ note: undefined }), NOTE_SHOWN_MS);
}

const clearNote = (): void => interactionStore.setState({ note: undefined });

/** A note that tells a result. It stays until the user's next click. */
export function showVerdict(sentence: string): void {
  showNote(sentence);
  clearTimeout(noteTimer);
  window.addEventListener('pointerdown', clearNote, { capture: true, once: true });
}

export function showRefusal(refusal: ShownRefusal): void {
  clearTimeout(refusalTimer);
  interactionStore.setState({ refusal, announcement: refusal.reason });
}

export function clearRefusal(): void {
  clearTimeout(refusalTimer);
  window.removeEventListener('pointerdown', clearRefusalUnlessTaken, true);
  interactionStore.setState({ refusal: undefined });
}

function clearRefusalUnlessTaken({ target }: Event): void {
  if (!(target instanceof Element && target.closest('[data-offer]') !== null)) clearRefusal();
}

/** Clears the refusal after a time to read it, or at the next pointer press beside its offer. */
export function letRefusalFade(): void {
  clearTimeout(refusalTimer);
  window.addEventListener('pointerdown', clearRefusalUnlessTaken, true);
  const isOffer = interactionStore.getState().refusal?.backEdge !== undefined;
  refusalTimer = setTimeout(clearRefusal, isOffer ? OFFER_SHOWN_MS : REFUSAL_SHOWN_MS);
}

export function markDropLine(dropLine: string | undefined): void {
  if (interactionStore.getState().dropLine !== dropLine) interactionStore.setState({ dropLine });
}
