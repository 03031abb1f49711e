/**
 * The interaction in progress on the canvas. There is one at a time, and it is not part of the document.
 */
import type { DagEdge, NodeId, NodePlace, Note } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import type { EdgeKey } from '../../base/document/document.ts';
import type { LinkSource, LinkTarget } from '../../base/document/lines.ts';
import type { Output } from '../../base/document/outputs.ts';
import type { BlockId } from '../library/blocks.ts';
import type { Refusal } from './connection-rule.ts';
import type { BlockTexts } from '../library/block-texts.ts';

/** Where a link that is being drawn begins. */
export type LinkEnd =
  | ({ readonly kind: 'result' } & LinkSource)
  | ({ readonly kind: 'parameter' } & LinkTarget);

/** Connecting by keyboard offers parameters, sentences, or the parameters to which a loop could lead back. */
export type TargetKind = 'parameter' | 'after' | 'back';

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
  /** A value was dropped on a node with several ports. The line replaces the edge `moved`. */
  | {
      readonly kind: 'choosing-port';
      readonly node: NodeId;
      readonly source: LinkSource;
      readonly moved: EdgeKey | undefined;
      /** The port is known, and only the way in which it gets the field is open. */
      readonly port?: string | undefined;
    }
  /** The form of a block. It begins with `texts` or with the command `curl` in place of the node's own. */
  | {
      readonly kind: 'editing-block';
      readonly node: NodeId;
      readonly port: string | undefined;
      readonly texts?: BlockTexts;
      readonly curl?: string | undefined;
    }
  /** The form of a trigger: one that the DAG has, or a new one of this kind. */
  | { readonly kind: 'editing-trigger'; readonly trigger: string }
  | { readonly kind: 'adding-trigger'; readonly of: 'http' | 'schedule'; readonly place: NodePlace }
  | { readonly kind: 'adding-output'; readonly node: NodeId }
  | { readonly kind: 'choosing-list'; readonly node: NodeId }
  | { readonly kind: 'handling-error'; readonly node: NodeId }
  | {
      readonly kind: 'editing-output';
      readonly node: NodeId;
      /** `undefined` while the output is new. */
      readonly output: Output | undefined;
      readonly field: keyof Output;
      /** The text to begin with, in place of the field's own. */
      readonly text?: string;
      /** The output `else` comes along with the new condition. */
      readonly hasElse?: boolean;
    }
  /** Without a parameter, the node's ports are offered first. */
  | {
      readonly kind: 'editing-port';
      readonly node: NodeId;
      readonly parameter: string | undefined;
      /** A block's port gets the form that any port has, in place of the block's own. */
      readonly isPlain?: boolean;
    }
  | { readonly kind: 'repeating'; readonly node: NodeId; readonly backEdge: DagEdge }
  | { readonly kind: 'grouping'; readonly ids: ReadonlySet<NodeId> }
  | { readonly kind: 'mocking'; readonly node: NodeId }
  | { readonly kind: 'renaming'; readonly node: NodeId }
  /** A new note has no text, and is not in the document yet. */
  | { readonly kind: 'writing-note'; readonly note: Note }
  /** The context menu of the note, or else of the selection. `at` is in pixels of the window. */
  | { readonly kind: 'menu'; readonly at: NodePlace; readonly note?: Note | undefined }
  | {
      readonly kind: 'adding';
      /** Where the node goes, canvas pixels. */
      readonly place: NodePlace;
      /** Where the list opens, pixels from the corner of the canvas region. */
      readonly anchor: NodePlace;
      /** Connect the new node to this. */
      readonly link: LinkEnd | undefined;
      /** Insert the new node into this edge. */
      readonly edge?: EdgeKey;
      /** The list offers only what this block needs: a node, a DAG, or the name of a new function. */
      readonly block?: BlockId;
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
  /** The edge into which the dragged node or function would be inserted. */
  readonly dropEdge: EdgeKey | undefined;
  readonly refusal: ShownRefusal | undefined;
  /** The text of the live region for screen readers. */
  readonly announcement: string;
  /** A visible, short-lived note, for actions whose effect is not obvious on the canvas. */
  readonly note: string | undefined;
}

export const interactionStore = createStore<CanvasState>(() => ({
  interaction: { kind: 'idle' },
  movedEdge: undefined,
  dropEdge: undefined,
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
