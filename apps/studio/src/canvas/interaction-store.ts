/**
 * The interaction in progress on the canvas. There is one at a time, and it is not part of the document.
 */
import type { NodeId, NodePlace } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import type { EdgeKey } from '../document/document.ts';
import type { Refusal } from './connection-rule.ts';

/** Where a link that is being drawn begins. */
export type LinkEnd =
  | { readonly kind: 'result'; readonly node: NodeId }
  | { readonly kind: 'parameter'; readonly node: NodeId; readonly parameter: string };

export interface LinkTarget {
  readonly node: NodeId;
  readonly parameter: string;
}

export type Interaction =
  | { readonly kind: 'idle' }
  | { readonly kind: 'dragging-link'; readonly from: LinkEnd }
  | {
      readonly kind: 'picking-target';
      readonly from: NodeId;
      readonly targets: readonly LinkTarget[];
      readonly active: number;
    }
  | { readonly kind: 'renaming'; readonly node: NodeId }
  | {
      readonly kind: 'adding';
      /** Where the node goes, canvas pixels. */
      readonly place: NodePlace;
      /** Where the list opens, pixels from the corner of the canvas region. */
      readonly anchor: NodePlace;
      /** Connect the new node to this. */
      readonly link: LinkEnd | undefined;
    };

export interface ShownRefusal extends Refusal {
  /** Pixels from the corner of the canvas region. */
  readonly x: number;
  readonly y: number;
}

interface CanvasState {
  readonly interaction: Interaction;
  /** The connection that the dragged link will replace. */
  readonly movedEdge: EdgeKey | undefined;
  readonly refusal: ShownRefusal | undefined;
  /** The text of the live region for screen readers. */
  readonly announcement: string;
  /** A visible, short-lived note, for actions whose effect is not obvious on the canvas. */
  readonly note: string | undefined;
}

export const interactionStore = createStore<CanvasState>(() => ({
  interaction: { kind: 'idle' },
  movedEdge: undefined,
  refusal: undefined,
  announcement: '',
  note: undefined,
}));

export const useInteraction = <T>(select: (state: CanvasState) => T): T =>
  useStore(interactionStore, select);

const REFUSAL_SHOWN_MS = 4_000;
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

export function showRefusal(refusal: ShownRefusal): void {
  clearTimeout(refusalTimer);
  interactionStore.setState({ refusal, announcement: refusal.reason });
}

export function clearRefusal(): void {
  clearTimeout(refusalTimer);
  interactionStore.setState({ refusal: undefined });
}

/** Clears the refusal after a time to read it, or at the next pointer press. */
export function letRefusalFade(): void {
  clearTimeout(refusalTimer);
  window.addEventListener('pointerdown', clearRefusal, { capture: true, once: true });
  refusalTimer = setTimeout(clearRefusal, REFUSAL_SHOWN_MS);
}
