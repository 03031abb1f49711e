/** The CodeMirror view of a slot. React draws the chips into the host elements that this view places. */
import { deleteCharBackwardStrict, standardKeymap } from '@codemirror/commands';
import { Compartment, type EditorState, Transaction } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  EditorView,
  highlightSpecialChars,
  keymap,
  type ViewUpdate,
  WidgetType,
} from '@codemirror/view';
import type { Point } from '../example/field-drag.ts';
import {
  contentOf,
  replacementOf,
  selectionOf,
  type SlotContent,
  slotStateOf,
} from './slot-state.ts';
import { CHIP, isSame, type Span, spanOfChip } from './slot-text.ts';

export interface SlotInput {
  readonly content: SlotContent;
  readonly caret: number;
  readonly inserted: string;
  readonly isReplacingAll: boolean;
}

export interface SlotListeners {
  /** The user has typed or deleted text. */
  readonly onInput: (input: SlotInput) => void;
  /** Returns whether it has handled the key. */
  readonly onKeyDown: (event: KeyboardEvent) => boolean;
  readonly onCopy: (clipboard: DataTransfer, isCut: boolean) => void;
  readonly onPaste: (clipboard: DataTransfer) => void;
}

export type Attributes = Readonly<Record<string, string>>;

class ChipWidget extends WidgetType {
  readonly host: HTMLElement;

  constructor(host: HTMLElement) {
    super();
    this.host = host;
  }

  override eq(other: ChipWidget): boolean {
    return other.host === this.host;
  }

  /** CodeMirror owns the element that it gets, and may discard it, so the host is inside. */
  toDOM(): HTMLElement {
    const element = document.createElement('span');
    element.append(this.host);
    return element;
  }

  override ignoreEvent({ type }: Event): boolean {
    return !['copy', 'cut', 'paste'].includes(type);
  }
}

/** The place of the closing quote. A pseudo-element of the line would follow CodeMirror's final `<br>`. */
class EndWidget extends WidgetType {
  toDOM(): HTMLElement {
    const element = document.createElement('span');
    element.dataset['end'] = '';
    return element;
  }
}

const END = Decoration.widget({ widget: new EndWidget(), side: 1 });

const theme = EditorView.theme({
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { font: 'inherit', overflow: 'visible' },
  '.cm-content': { minWidth: 0, padding: 'var(--slot-padding)', caretColor: 'currentColor' },
  '.cm-line': { padding: 0 },
  '.cm-specialChar': { color: 'var(--danger-ink)' },
});

function inputOf({ state, startState, changes }: ViewUpdate): SlotInput {
  const [from, to] = selectionOf(startState);
  let inserted = '';
  changes.iterChanges((_from, _to, _start, _end, text) => (inserted += text.toString()));
  const isReplacingAll = to > from && to - from === startState.doc.length;
  return { content: contentOf(state), caret: state.selection.main.head, inserted, isReplacingAll };
}

export class SlotEditor {
  readonly #hosts: HTMLElement[] = [];
  readonly #attributes = new Compartment();
  #shownAttributes: Attributes | undefined;
  #view: EditorView | undefined;
  #listeners: SlotListeners | undefined;

  /** The element for the chip with this index. */
  hostOf(index: number): HTMLElement {
    return (this.#hosts[index] ??= document.createElement('span'));
  }

  #chipDecorationsOf({ doc }: EditorState): DecorationSet {
    const found = [...doc.toString().matchAll(new RegExp(CHIP, 'gu'))];
    return Decoration.set(
      found.map(({ index: offset }, index) =>
        Decoration.replace({ widget: new ChipWidget(this.hostOf(index)) }).range(
          offset,
          offset + 1,
        ),
      ),
    );
  }

  /** Creates the view, and returns the function that destroys it. */
  mount(parent: HTMLElement): () => void {
    const onClipboard = (event: ClipboardEvent) => {
      const { clipboardData, type } = event;
      // Pasted JSON replaces the slot with rows, and the canvas would then take the paste for its own.
      event.stopPropagation();
      if (clipboardData === null) return true;
      if (type === 'paste') this.#listeners?.onPaste(clipboardData);
      else this.#listeners?.onCopy(clipboardData, type === 'cut');
      return true;
    };
    const state = slotStateOf({ text: '', chips: [] }, [
      EditorView.domEventHandlers({
        keydown: (event) => this.#listeners?.onKeyDown(event),
        copy: onClipboard,
        cut: onClipboard,
        paste: onClipboard,
        // Dragged text would lose its chips. Fields are dragged with pointer events.
        dragstart: () => true,
        drop: () => true,
        // The browser has one history for the page, so an undo in another field can reach this one.
        beforeinput: ({ inputType }) => inputType.startsWith('history'),
      }),
      keymap.of([{ key: 'Backspace', run: deleteCharBackwardStrict }, ...standardKeymap]),
      EditorView.updateListener.of((update) => {
        const isOwn = update.transactions.some((change) => change.annotation(Transaction.remote));
        if (update.docChanged && !isOwn) this.#listeners?.onInput(inputOf(update));
      }),
      EditorView.decorations.compute(['doc'], (current) => this.#chipDecorationsOf(current)),
      EditorView.decorations.compute(['doc'], ({ doc }) =>
        Decoration.set(doc.length === 0 ? [] : END.range(doc.length)),
      ),
      EditorView.lineWrapping,
      highlightSpecialChars(),
      this.#attributes.of([]),
      theme,
    ]);
    const view = new EditorView({ state, parent });
    this.#view = view;
    this.#shownAttributes = undefined;
    return () => view.destroy();
  }

  listen(listeners: SlotListeners): void {
    this.#listeners = listeners;
  }

  setAttributes(attributes: Attributes): void {
    if (isSame(attributes, this.#shownAttributes)) return;
    this.#shownAttributes = attributes;
    this.#view?.dispatch({
      effects: this.#attributes.reconfigure(EditorView.contentAttributes.of(attributes)),
    });
  }

  /** Shows the content, and with a caret takes the focus. Otherwise it never interrupts an input method. */
  show({ text, chips }: SlotContent, caretFromEnd: number | undefined): void {
    const view = this.#view;
    if (view === undefined) return;
    const isShown = view.compositionStarted || isSame(contentOf(view.state), { text, chips });
    if (isShown && caretFromEnd === undefined) return;
    view.dispatch(replacementOf(view.state, { text, chips }, caretFromEnd), {
      annotations: Transaction.remote.of(true),
    });
    if (caretFromEnd === undefined || view.hasFocus) return;
    // Taking the focus makes the slot select its whole text or its end.
    const { selection } = view.state;
    view.focus();
    view.dispatch({ selection });
  }

  /** Whether the target is the editable element, and not a chip in it. */
  isField(target: EventTarget | null): boolean {
    return target === this.#view?.contentDOM;
  }

  focus(): void {
    this.#view?.focus();
  }

  selection(): Span {
    return this.#view === undefined ? [0, 0] : selectionOf(this.#view.state);
  }

  select([anchor, head]: Span): void {
    this.#view?.dispatch({ selection: { anchor, head } });
  }

  /** The chip under the point, or else the nearest gap between two characters. */
  spanAt({ x, y }: Point): Span {
    const view = this.#view;
    if (view === undefined) return [0, 0];
    const index = this.#hosts.findIndex((host) =>
      [...host.getClientRects()].some(
        ({ left, right, top, bottom }) => x >= left && x <= right && y >= top && y <= bottom,
      ),
    );
    if (index !== -1) return spanOfChip(view.state.doc.toString(), index);
    // Above or below the lines, CodeMirror would answer with the start or the end of the text.
    const top = view.documentTop;
    const bottom = top + view.lineBlockAt(view.state.doc.length).bottom;
    const offset = view.posAtCoords({ x, y: Math.min(Math.max(y, top + 1), bottom - 1) }, false);
    return [offset, offset];
  }

  /** The position of a caret at this offset, from the corner of `frame`. */
  caretPlace(offset: number, frame: HTMLElement): Point {
    const outer = frame.getBoundingClientRect();
    const { left, top } = this.#view?.coordsAtPos(offset) ?? outer;
    return { x: left - outer.left, y: top - outer.top };
  }
}
