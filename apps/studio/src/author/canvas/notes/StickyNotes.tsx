/** The notes on the canvas, as plain text. They load only for a DAG that has any. */
import { type NodePlace, type Note, NOTE_LENGTH_MAX } from '@stormglass/core';
import { useReactFlow, ViewportPortal } from '@xyflow/react';
import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import { clearSelection } from '../../../base/document/selection-store.ts';
import { interact, stopInteraction, useInteraction } from '../interaction-store.ts';
import { GRID } from '../../../base/graph/node-geometry.ts';
import { onGrid } from '../placement.ts';
import { keepFitted, useReveal } from '../viewport.ts';
import { noteBoxOf } from '../note-geometry.ts';
import { deleteNote, putNote } from './note-gestures.ts';
import styles from './StickyNotes.module.css';

const ARROWS: Readonly<Partial<Record<string, NodePlace>>> = {
  ArrowLeft: { x: -GRID, y: 0 },
  ArrowRight: { x: GRID, y: 0 },
  ArrowUp: { x: 0, y: -GRID },
  ArrowDown: { x: 0, y: GRID },
};

const placed = ({ x, y }: NodePlace) => ({ transform: `translate(${x}px, ${y}px)` });

function focusNote({ id }: Note): void {
  requestAnimationFrame(() => {
    const element = document.querySelector(`[data-note="${id}"]`);
    if (element instanceof HTMLElement) element.focus({ preventScroll: true });
  });
}

/** Leaving the field keeps the text, by Esc too: undo takes it back. */
function NoteField({ note }: { readonly note: Note }) {
  const [text, setText] = useState(note.text);
  const field = useRef<HTMLTextAreaElement>(null);
  const reveal = useReveal();
  useEffect(() => {
    reveal(noteBoxOf(note));
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(NOTE_LENGTH_MAX, NOTE_LENGTH_MAX);
  }, [note, reveal]);
  return (
    <textarea
      ref={field}
      className={`nodrag nopan nowheel ${styles['note'] ?? ''}`}
      style={placed(note)}
      aria-label="Text of the note"
      placeholder="Write a note. Esc ends it."
      rows={Math.max(3, text.split('\n').length)}
      maxLength={NOTE_LENGTH_MAX}
      value={text}
      onChange={(event) => setText(event.target.value)}
      onBlur={() => {
        stopInteraction();
        putNote(note.text === '' ? 'Add' : 'Change', { ...note, text: text.trim() });
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.currentTarget.blur();
        focusNote(note);
      }}
    />
  );
}

function pressOn(note: Note, event: KeyboardEvent): void {
  const { key, altKey, shiftKey, ctrlKey, metaKey, currentTarget } = event;
  const step = altKey ? ARROWS[key] : undefined;
  if (ctrlKey || metaKey) return;
  if (step !== undefined) putNote('Move', { ...note, x: note.x + step.x, y: note.y + step.y });
  else if (key === 'Enter' || key === 'F2') interact({ kind: 'writing-note', note });
  else if (key === 'Delete' || key === 'Backspace') deleteNote(note);
  else if (key === 'ContextMenu' || (key === 'F10' && shiftKey)) {
    const { x, bottom } = currentTarget.getBoundingClientRect();
    interact({ kind: 'menu', at: { x, y: bottom }, note });
  } else return;
  event.preventDefault();
}

function StickyNote({ note }: { readonly note: Note }) {
  const { getZoom } = useReactFlow();
  const [drag, setDrag] = useState<{ readonly grip: NodePlace; readonly place: NodePlace }>();
  function grab({ button, clientX, clientY, currentTarget, pointerId }: PointerEvent) {
    if (button !== 0) return;
    clearSelection();
    keepFitted(false);
    currentTarget.setPointerCapture(pointerId);
    setDrag({ grip: { x: clientX, y: clientY }, place: note });
  }
  function follow({ clientX, clientY }: PointerEvent) {
    if (drag === undefined) return;
    const { grip } = drag;
    const by = onGrid({ x: (clientX - grip.x) / getZoom(), y: (clientY - grip.y) / getZoom() });
    setDrag({ grip, place: { x: note.x + by.x, y: note.y + by.y } });
  }
  return (
    <button
      type="button"
      className={`nodrag nopan ${styles['note'] ?? ''}`}
      style={placed(drag?.place ?? note)}
      aria-roledescription="note"
      title={note.text}
      data-testid="sticky-note"
      data-note={note.id}
      onPointerDown={grab}
      onPointerMove={follow}
      onLostPointerCapture={() => {
        if (drag !== undefined) putNote('Move', { ...note, x: drag.place.x, y: drag.place.y });
        setDrag(undefined);
      }}
      onDoubleClick={() => interact({ kind: 'writing-note', note })}
      onContextMenu={(event) => {
        event.preventDefault();
        interact({ kind: 'menu', at: { x: event.clientX, y: event.clientY }, note });
      }}
      onKeyDown={(event) => pressOn(note, event)}
    >
      {note.text}
    </button>
  );
}

export function StickyNotes({ notes }: { readonly notes: readonly Note[] }) {
  const written = useInteraction(({ interaction }) =>
    interaction.kind === 'writing-note' ? interaction.note : undefined,
  );
  return (
    <ViewportPortal>
      {notes.map((note) => note.id !== written?.id && <StickyNote key={note.id} note={note} />)}
      {written && <NoteField key={written.id} note={written} />}
    </ViewportPortal>
  );
}
