/** The notes and frames on the canvas, as plain text. They load only for a DAG that has any. */
import { type NodePlace, type Note, NOTE_LENGTH_MAX } from '@stormglass/core';
import { useReactFlow, ViewportPortal } from '@xyflow/react';
import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import { clearSelection } from '../../../base/document/selection-store.ts';
import { interact, stopInteraction, useInteraction } from '../interaction-store.ts';
import { GRID } from '../../../base/graph/node-geometry.ts';
import { onGrid } from '../placement.ts';
import { keepFitted, useReveal } from '../viewport.ts';
import { movedNote, noteBoxOf } from '../note-geometry.ts';
import { showDragged } from '../scene-store.ts';
import { deleteNote, heldPlaces, moveNote, putNote, resized } from './note-gestures.ts';
import styles from './StickyNotes.module.css';

const ARROWS: Readonly<Partial<Record<string, NodePlace>>> = {
  ArrowLeft: { x: -GRID, y: 0 },
  ArrowRight: { x: GRID, y: 0 },
  ArrowUp: { x: 0, y: -GRID },
  ArrowDown: { x: 0, y: GRID },
};

const STILL: NodePlace = { x: 0, y: 0 };

const placed = ({ x, y }: NodePlace) => ({ transform: `translate(${x}px, ${y}px)` });

function focusNote({ id }: Note): void {
  requestAnimationFrame(() => {
    const element = document.querySelector(`[data-note="${id}"]`);
    if (element instanceof HTMLElement) element.focus({ preventScroll: true });
  });
}

/** Leaving the field keeps the text, by Esc too: undo reverts it. */
function NoteField({ note }: { readonly note: Note }) {
  const [text, setText] = useState(note.text);
  const field = useRef<HTMLTextAreaElement>(null);
  const reveal = useReveal();
  useEffect(() => {
    reveal(noteBoxOf({ ...note, corner: undefined }));
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(note.corner ? 0 : NOTE_LENGTH_MAX, NOTE_LENGTH_MAX);
  }, [note, reveal]);
  return (
    <textarea
      ref={field}
      className={`nodrag nopan nowheel ${styles[note.corner ? 'title' : 'note'] ?? ''}`}
      style={placed(note)}
      aria-label={note.corner ? 'Title of the frame' : 'Text of the note'}
      placeholder={note.corner ? 'Name the frame' : 'Write a note. Esc ends it.'}
      rows={Math.max(note.corner ? 1 : 3, text.split('\n').length)}
      maxLength={NOTE_LENGTH_MAX}
      value={text}
      onChange={(event) => setText(event.target.value)}
      onBlur={() => {
        stopInteraction();
        putNote(note.text === '' ? 'Add' : 'Change', { ...note, text: text.trim() });
      }}
      onKeyDown={(event) => {
        const endsTitle = note.corner !== undefined && event.key === 'Enter' && !event.shiftKey;
        if (event.key !== 'Escape' && !endsTitle) return;
        event.preventDefault();
        event.stopPropagation();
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
  if (step !== undefined && shiftKey && note.corner) putNote('Resize', resized(note, step));
  else if (step !== undefined) moveNote(note, step);
  else if (key === 'Enter' || key === 'F2') interact({ kind: 'writing-note', note });
  else if (key === 'Delete' || key === 'Backspace') deleteNote(note);
  else if (key === 'ContextMenu' || (key === 'F10' && shiftKey)) {
    const { x, bottom } = currentTarget.getBoundingClientRect();
    interact({ kind: 'menu', at: { x, y: bottom }, note });
  } else return;
  event.preventDefault();
}

/** The props of something that is dragged by steps of the grid, and how far it is on its way. */
function useDrag(onEnd: (by: NodePlace) => void, onMove?: (by: NodePlace) => void) {
  const { getZoom } = useReactFlow();
  const [drag, setDrag] = useState<{ readonly grip: NodePlace; readonly by: NodePlace }>();
  const props = {
    onPointerDown({ button, clientX, clientY, currentTarget, pointerId }: PointerEvent) {
      if (button !== 0) return;
      keepFitted(false);
      clearSelection();
      currentTarget.setPointerCapture(pointerId);
      setDrag({ grip: { x: clientX, y: clientY }, by: STILL });
    },
    onPointerMove({ clientX, clientY }: PointerEvent) {
      if (drag === undefined) return;
      const { grip } = drag;
      const by = onGrid({ x: (clientX - grip.x) / getZoom(), y: (clientY - grip.y) / getZoom() });
      setDrag({ grip, by });
      onMove?.(by);
    },
    onLostPointerCapture() {
      if (drag !== undefined) onEnd(drag.by);
      setDrag(undefined);
    },
  };
  return { by: drag?.by ?? STILL, props };
}

function StickyNote({ note, isWritten }: { readonly note: Note; readonly isWritten: boolean }) {
  const moving = useDrag(
    (by) => moveNote(note, by),
    (by) => showDragged(heldPlaces(note, by)),
  );
  const sizing = useDrag((by) => putNote('Resize', resized(note, by)));
  const shown = resized(movedNote(note, moving.by), sizing.by);
  const { width, height } = noteBoxOf(shown);
  const [title, ...rest] = note.text.split('\n');
  const words = (
    <button
      type="button"
      className={`nodrag nopan ${styles[note.corner ? 'title' : 'note'] ?? ''}`}
      style={{ ...placed(shown), width }}
      aria-roledescription={note.corner ? 'frame' : 'note'}
      title={note.text}
      data-testid={note.corner ? 'frame' : 'sticky-note'}
      data-note={note.id}
      {...moving.props}
      onDoubleClick={() => interact({ kind: 'writing-note', note })}
      onContextMenu={(event) => {
        event.preventDefault();
        interact({ kind: 'menu', at: { x: event.clientX, y: event.clientY }, note });
      }}
      onKeyDown={(event) => pressOn(note, event)}
    >
      {note.corner ? (
        <>
          <b>{title}</b> {rest.join(' ')}
        </>
      ) : (
        note.text
      )}
    </button>
  );
  return (
    <>
      {shown.corner && (
        <div className={styles['frame']} style={{ ...placed(shown), width, height }}>
          <span className={`nodrag nopan ${styles['corner'] ?? ''}`} {...sizing.props} />
        </div>
      )}
      {!isWritten && words}
    </>
  );
}

export function StickyNotes({ notes }: { readonly notes: readonly Note[] }) {
  const written = useInteraction(({ interaction }) =>
    interaction.kind === 'writing-note' ? interaction.note : undefined,
  );
  return (
    <ViewportPortal>
      {notes.map((note) => (
        <StickyNote key={note.id} note={note} isWritten={note.id === written?.id} />
      ))}
      {written && <NoteField key={written.id} note={written} />}
    </ViewportPortal>
  );
}
