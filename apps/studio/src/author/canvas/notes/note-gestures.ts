/** The edits of a note or a frame, each with its undo label. */
import { freeNoteId, type NodePlace, type Note, NOTES_MAX } from '@stormglass/core';
import { getDocument, performGesture } from '../../../base/document/document-store.ts';
import { clearSelection } from '../../../base/document/selection-store.ts';
import { NODE_WIDTH } from '../../../base/graph/node-geometry.ts';
import { interact, showNote } from '../interaction-store.ts';
import { frameAround, holds, movedNote, noteBoxOf, stepsAside } from '../note-geometry.ts';
import { moveCommand, onGrid } from '../placement.ts';
import { getScene, showDragged } from '../scene-store.ts';

const FRAME_HEIGHT_MIN = 96;

const nounOf = ({ corner }: Note): string => (corner === undefined ? 'a note' : 'a frame');

export const putNote = (verb: string, note: Note): void =>
  performGesture(`${verb} ${nounOf(note)}`, { ...note, type: 'set-note' });

export function deleteNote(note: Note): void {
  putNote('Delete', { ...note, text: '' });
  showNote(`Deleted ${nounOf(note)}. Undo brings it back.`);
}

function freeId(): number | undefined {
  const { notes = [] } = getDocument();
  if (notes.length < NOTES_MAX) return freeNoteId(notes);
  showNote(`A DAG has at most ${NOTES_MAX} notes and frames.`);
  return undefined;
}

/** Opens the field of a new note. */
export function startNote(place: NodePlace): void {
  const id = freeId();
  if (id !== undefined)
    interact({ kind: 'writing-note', note: { id, text: '', ...onGrid(place) } });
}

/** Draws a frame around the cards, and opens the field of its title. */
export function startFrame(ids: ReadonlySet<string>): void {
  const scene = getScene();
  const free = scene.cards.filter((card) => card.box === undefined);
  const cards = free.filter((card) => ids.has(card.id));
  const id = cards.length === 0 ? undefined : freeId();
  if (id === undefined) return;
  const note = { id, text: 'Frame', ...frameAround(cards) };
  const { notes = [] } = getDocument();
  const others = free.filter((card) => !ids.has(card.id));
  const steps = stepsAside(noteBoxOf(note), cards, [...others, ...notes.map(noteBoxOf)]);
  const places = others.map(
    (card, at) => [card.id, { x: card.x, y: card.y + (steps[at] ?? 0) }] as const,
  );
  const moved = notes.map((below, at) =>
    movedNote(below, { x: 0, y: steps[others.length + at] ?? 0 }),
  );
  performGesture(
    'Add a frame',
    ...[...moved.filter((one, at) => one.y !== notes[at]?.y), note].map((changed) => ({
      ...changed,
      type: 'set-note' as const,
    })),
    moveCommand(scene, new Map(places)),
  );
  clearSelection();
  interact({ kind: 'writing-note', note });
}

/** Where the cards of a frame stand once it has moved by so much. */
export const heldPlaces = (note: Note, by: NodePlace): ReadonlyMap<string, NodePlace> =>
  new Map(
    getScene()
      .cards.filter((card) => card.box === undefined && holds(note, card))
      .map(({ id, x, y }) => [id, { x: x + by.x, y: y + by.y }]),
  );

export function moveNote(note: Note, by: NodePlace): void {
  const places = by.x === 0 && by.y === 0 ? new Map() : heldPlaces(note, by);
  performGesture(
    `Move ${nounOf(note)}`,
    { ...movedNote(note, by), type: 'set-note' },
    moveCommand(getScene(), places),
  );
  showDragged(new Map());
}

export function resized(note: Note, by: NodePlace): Note {
  if (note.corner === undefined) return note;
  const x = Math.max(note.x + NODE_WIDTH, note.corner.x + by.x);
  return { ...note, corner: { x, y: Math.max(note.y + FRAME_HEIGHT_MIN, note.corner.y + by.y) } };
}
