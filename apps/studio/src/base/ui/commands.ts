/**
 * The table of commands with their titles and keys. Key bindings, tooltips and the shortcut list derive
 * from it.
 */
import { tinykeys } from 'tinykeys';
import { useEffect, useLayoutEffect, useRef } from 'react';

export type CommandScope = 'everywhere' | 'canvas' | 'step' | 'lab';

interface CommandInfo {
  readonly title: string;
  readonly scope: CommandScope;
  /** As tinykeys writes them; the first one is shown. */
  readonly keys: readonly [string, ...string[]];
}

export const commands = {
  run: { title: 'Run', scope: 'everywhere', keys: ['$mod+Enter'] },
  try: { title: 'Try the DAG', scope: 'everywhere', keys: ['$mod+Alt+Shift+Enter'] },
  'run-alone': { title: 'Run one node', scope: 'everywhere', keys: ['$mod+Shift+Enter'] },
  'run-two': { title: 'Run two at once', scope: 'everywhere', keys: ['$mod+Alt+Enter'] },
  save: { title: 'Publish', scope: 'everywhere', keys: ['$mod+s'] },
  undo: { title: 'Undo', scope: 'everywhere', keys: ['$mod+z'] },
  redo: { title: 'Redo', scope: 'everywhere', keys: ['$mod+Shift+z', 'Control+y'] },
  'toggle-library': { title: 'Show or hide the library', scope: 'everywhere', keys: ['$mod+b'] },
  'toggle-inspector': {
    title: 'Show or hide the panel',
    scope: 'everywhere',
    keys: ['$mod+.'],
  },
  'widen-inspector': { title: 'Widen the panel', scope: 'everywhere', keys: ['$mod+Shift+e'] },
  'toggle-events': {
    title: 'Show or hide the run’s events',
    scope: 'everywhere',
    keys: ['$mod+j'],
  },
  palette: { title: 'Find a command', scope: 'everywhere', keys: ['$mod+k'] },
  keys: { title: 'Show keys', scope: 'everywhere', keys: ['Shift+?', '?'] },
  'search-manual': { title: 'Manual: search', scope: 'everywhere', keys: ['/', 'Shift+/'] },
  'next-region': { title: 'Next region', scope: 'everywhere', keys: ['F6'] },
  'previous-region': { title: 'Previous region', scope: 'everywhere', keys: ['Shift+F6'] },
  'back-to-presenter': { title: 'Back to the presenter', scope: 'everywhere', keys: ['g'] },
  downstream: { title: 'Go downstream', scope: 'canvas', keys: ['ArrowRight'] },
  upstream: { title: 'Go upstream', scope: 'canvas', keys: ['ArrowLeft'] },
  above: { title: 'Go up', scope: 'canvas', keys: ['ArrowUp'] },
  below: { title: 'Go down', scope: 'canvas', keys: ['ArrowDown'] },
  'nudge-right': { title: 'Move right', scope: 'canvas', keys: ['Alt+ArrowRight'] },
  'nudge-left': { title: 'Move left', scope: 'canvas', keys: ['Alt+ArrowLeft'] },
  'nudge-up': { title: 'Move up', scope: 'canvas', keys: ['Alt+ArrowUp'] },
  'nudge-down': { title: 'Move down', scope: 'canvas', keys: ['Alt+ArrowDown'] },
  'quick-add': { title: 'Add a node or a block', scope: 'canvas', keys: ['n', '/'] },
  'add-note': { title: 'Add a note', scope: 'canvas', keys: ['t'] },
  menu: { title: 'Open the context menu', scope: 'canvas', keys: ['Shift+F10', 'ContextMenu'] },
  connect: { title: 'Connect the node or the outcome', scope: 'canvas', keys: ['c'] },
  rename: { title: 'Rename', scope: 'canvas', keys: ['F2'] },
  code: { title: 'Open the panel, the code or the sub-DAG', scope: 'canvas', keys: ['Enter'] },
  'add-output': {
    title: 'Add an outcome',
    scope: 'canvas',
    keys: ['+', 'Shift++'],
  },
  'next-output': { title: 'Next outcome', scope: 'canvas', keys: ['o'] },
  'edit-port': { title: 'Ports', scope: 'canvas', keys: ['e'] },
  options: { title: 'If it fails', scope: 'canvas', keys: ['r'] },
  mock: { title: 'Mock a result', scope: 'canvas', keys: ['p'] },
  'next-mark': { title: 'Next mark, to fix it', scope: 'canvas', keys: ['m'] },
  disconnect: { title: 'Delete the lines into it', scope: 'canvas', keys: ['x'] },
  remove: { title: 'Delete the selection', scope: 'canvas', keys: ['Delete', 'Backspace'] },
  'select-all': { title: 'Select everything', scope: 'canvas', keys: ['$mod+a'] },
  copy: { title: 'Copy', scope: 'canvas', keys: ['$mod+c'] },
  cut: { title: 'Cut', scope: 'canvas', keys: ['$mod+x'] },
  paste: { title: 'Paste', scope: 'canvas', keys: ['$mod+v'] },
  duplicate: { title: 'Duplicate', scope: 'canvas', keys: ['$mod+d'] },
  group: { title: 'Make a sub-DAG of the selection', scope: 'canvas', keys: ['$mod+g'] },
  tidy: { title: 'Tidy up', scope: 'canvas', keys: ['l'] },
  fit: { title: 'Fit everything in view', scope: 'canvas', keys: ['1'] },
  'fit-selection': { title: 'Fit the selection in view', scope: 'canvas', keys: ['2'] },
  'actual-size': { title: 'Zoom to 100 %', scope: 'canvas', keys: ['0'] },
  escape: { title: 'One step back', scope: 'canvas', keys: ['Escape'] },
  'next-step': { title: 'Next step', scope: 'step', keys: ['ArrowRight', 'PageDown'] },
  'previous-step': { title: 'Previous step', scope: 'step', keys: ['ArrowLeft', 'PageUp'] },
  'first-step': { title: 'First step', scope: 'step', keys: ['Home'] },
  'last-step': { title: 'Last step, or live', scope: 'step', keys: ['End'] },
  play: { title: 'Play or pause', scope: 'step', keys: ['Space'] },
  slower: { title: 'Slower', scope: 'step', keys: [','] },
  faster: { title: 'Faster', scope: 'step', keys: ['.'] },
  'next-of-key': { title: 'Next of the followed key', scope: 'step', keys: ['Shift+ArrowRight'] },
  'previous-of-key': { title: 'Previous of that key', scope: 'step', keys: ['Shift+ArrowLeft'] },
  'next-read': { title: 'Next read', scope: 'step', keys: ['r'] },
  'previous-read': { title: 'Previous read', scope: 'step', keys: ['Shift+r'] },
  'next-need': { title: 'Next read with a need', scope: 'step', keys: ['j'] },
  'previous-need': { title: 'Previous read with a need', scope: 'step', keys: ['Shift+j'] },
  'next-write': { title: 'Next write', scope: 'step', keys: ['w'] },
  'previous-write': { title: 'Previous write', scope: 'step', keys: ['Shift+w'] },
  'next-conflict': { title: 'Next conflict', scope: 'step', keys: ['c'] },
  'previous-conflict': { title: 'Previous conflict', scope: 'step', keys: ['Shift+c'] },
  'next-crash': { title: 'Next crash', scope: 'step', keys: ['x'] },
  'previous-crash': { title: 'Previous crash', scope: 'step', keys: ['Shift+x'] },
  follow: { title: 'Follow another key', scope: 'step', keys: ['k'] },
  'open-in-lab': { title: 'Open this moment in the Lab', scope: 'step', keys: ['f'] },
  why: { title: 'Go to the read rule, or the reason', scope: 'step', keys: ['y'] },
  compare: { title: 'Compare with this step', scope: 'step', keys: ['Shift+Enter'] },
  'next-link': { title: 'Along the chain', scope: 'step', keys: [']'] },
  'previous-link': { title: 'Back along the chain', scope: 'step', keys: ['['] },
  'toggle-table': { title: 'Lanes or events', scope: 'step', keys: ['$mod+j'] },
  'toggle-panel': { title: 'Show or hide the reason', scope: 'step', keys: ['$mod+.'] },
  'toggle-code': { title: 'Show or hide the source code', scope: 'step', keys: ['s'] },
  present: { title: 'Present', scope: 'step', keys: ['Shift+p'] },
  leave: { title: 'Stop comparing, presenting', scope: 'step', keys: ['Escape'] },
  invitation: { title: 'Presenting: invitation', scope: 'step', keys: ['i'] },
  blank: { title: 'Presenting: blank', scope: 'step', keys: ['b'] },
  question: { title: 'Presenting: question', scope: 'step', keys: ['q'] },
  'second-vote': { title: 'Presenting: second vote', scope: 'step', keys: ['t'] },
  'lab-play': { title: 'Choose what comes next', scope: 'lab', keys: ['Alt+1'] },
  'lab-compare': { title: 'Two levels', scope: 'lab', keys: ['Alt+2'] },
  'lab-search': { title: 'Break a rule', scope: 'lab', keys: ['Alt+3'] },
  'lab-races': { title: 'Look for any anomaly', scope: 'lab', keys: ['Alt+4'] },
  'lab-concurrent': { title: 'Many at once', scope: 'lab', keys: ['Alt+5'] },
  'first-choice': { title: 'First choice', scope: 'lab', keys: ['Enter'] },
  choose: {
    title: 'Choice 1 to 9',
    scope: 'lab',
    keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
  },
  'take-back': { title: 'Undo step', scope: 'lab', keys: ['Backspace'] },
  hold: { title: 'Hold the message', scope: 'lab', keys: ['h'] },
  drop: { title: 'Drop the message', scope: 'lab', keys: ['d'] },
  'next-difference': { title: 'Next difference', scope: 'lab', keys: ['n'] },
  'move-earlier': { title: 'Move the step earlier', scope: 'lab', keys: ['Alt+ArrowLeft'] },
  'move-later': { title: 'Move the step later', scope: 'lab', keys: ['Alt+ArrowRight'] },
} as const satisfies Record<string, CommandInfo>;

export type CommandId = keyof typeof commands;

export const commandIds = Object.keys(commands).filter((id): id is CommandId => id in commands);

/** `choose` gets the digit that was pressed, unless it comes from the palette. */
export type CommandRuns = Partial<
  Readonly<Record<Exclude<CommandId, 'choose'>, () => void> & { choose: (digit?: number) => void }>
>;

export const isTyping = (target: EventTarget | null): boolean =>
  target instanceof Element &&
  target.closest('input, textarea, select, [contenteditable]') !== null;

const isChoosing = (target: EventTarget | null): boolean =>
  target instanceof Element && target.matches('[type="radio"], [type="range"]');

/** Enter presses a control that Tab has reached, also inside the canvas. */
const isOnControl = (target: EventTarget | null): boolean =>
  target instanceof Element && target.matches(':is(button, a):not([tabindex="-1"])');

/** Undo and plain letters belong to the text field in which they are typed. */
const staysWithText: ReadonlySet<CommandId> = new Set(['undo', 'redo', 'keys', 'search-manual']);

const offered = new Map<CommandId, () => void>();

/** The commands that mounted components currently handle. */
export const offeredCommands = (): ReadonlyMap<CommandId, () => void> => offered;

/** Offers commands to the palette while the component is mounted. The set of ids must not change. */
export function useOfferedCommands(runs: CommandRuns): void {
  const latest = useRef(runs);
  useEffect(() => {
    latest.current = runs;
  });
  useEffect(() => {
    const ids = commandIds.filter((id) => latest.current[id] !== undefined);
    for (const id of ids) offered.set(id, () => latest.current[id]?.());
    return () => {
      for (const id of ids) offered.delete(id);
    };
  }, []);
}

type Within = () => HTMLElement | null;

/** Canvas shortcuts apply while the focus is in the canvas, or on the body with no dialog open. */
function isHere(event: KeyboardEvent, within: Within): boolean {
  const { target } = event;
  if (target === document.body) return document.querySelector('[role="dialog"]') === null;
  return target instanceof Node && within()?.contains(target) === true;
}

/** Text fields, dialogs and menus come first, and Space or Enter presses the control that has the focus. */
export function isForStep({ target, code, key, shiftKey }: KeyboardEvent): boolean {
  const pressed =
    key === 'Enter' && !shiftKey ? ', button, a, summary' : code === 'Space' ? ', button' : '';
  const owners = `[role="dialog"], [role="menu"], [role="listbox"]${pressed}`;
  return !isTyping(target) && !(target instanceof Element && target.closest(owners) !== null);
}

function isMeant(event: KeyboardEvent, id: CommandId, within: Within): boolean {
  if (commands[id].scope === 'step' || commands[id].scope === 'lab') return isForStep(event);
  if (id === 'back-to-presenter') return isForStep(event) || isChoosing(event.target);
  if (id === 'code' && isOnControl(event.target)) return false;
  const isOfCanvas = commands[id].scope === 'canvas';
  if (isTyping(event.target) && (isOfCanvas || staysWithText.has(id))) return false;
  return !isOfCanvas || isHere(event, within);
}

const signCodes: Readonly<Partial<Record<string, string>>> = {
  ',': 'Comma',
  '.': 'Period',
  '[': 'BracketLeft',
  ']': 'BracketRight',
};

/** `Shift+p` becomes `Shift+KeyP`: the physical key, whatever the keyboard layout. */
const byCode = (key: string): string =>
  key
    .replace(/(?<=^|\+)\d$/u, 'Digit$&')
    .replace(/(?<=^|\+)[a-z,.[\]]$/u, (last) => signCodes[last] ?? `Key${last.toUpperCase()}`);

/**
 * Whether to match the physical key: non-Latin layouts have no Latin letters, and French has no plain
 * digits.
 */
export const goesByCode = ({ key, code }: KeyboardEvent): boolean =>
  code.startsWith('Digit') ||
  (code.startsWith('Key') ? !/^\p{sc=Latin}$/u.test(key) : /[^\p{ASCII}\p{sc=Latin}]/u.test(key));

/** The letter that is pressed with Ctrl or Cmd, by the same rule as for commands. */
export function shortcutLetterOf(event: KeyboardEvent): string | undefined {
  const { key, code, ctrlKey, metaKey, altKey } = event;
  // AltGr reports Ctrl and Alt, and types a letter such as the Polish ż.
  if (!(ctrlKey || metaKey) || altKey) return undefined;
  return (goesByCode(event) ? code.replace(/^Key/u, '') : key).toLowerCase();
}

/** The history command of a key, for a text field that uses the document's history in place of its own. */
export function historyCommandOf(event: KeyboardEvent): 'undo' | 'redo' | undefined {
  const letter = shortcutLetterOf(event);
  if (letter === 'z') return event.shiftKey ? 'redo' : 'undo';
  return letter === 'y' ? 'redo' : undefined;
}

function bindingsOf(runs: () => CommandRuns, within: Within) {
  const bindings: Record<string, (event: KeyboardEvent) => void> = {};
  for (const id of commandIds) {
    if (runs()[id] === undefined) continue;
    for (const key of commands[id].keys) {
      bindings[key] = (event) => {
        if (event.defaultPrevented || !isMeant(event, id, within)) return;
        event.preventDefault();
        if (id === 'choose') runs().choose?.(Number(key));
        else runs()[id]?.();
      };
    }
  }
  // These come last because the first match wins, and a Latin layout may have its letters elsewhere.
  for (const [key, run] of Object.entries(bindings)) {
    bindings[byCode(key)] ??= (event) => {
      if (goesByCode(event)) run(event);
    };
  }
  return bindings;
}

const nowhere: Within = () => null;

/**
 * Binds the commands' keys while the component is mounted. The set of ids must not change. `within` returns
 * the element in which canvas shortcuts apply.
 */
export function useCommandKeys(runs: CommandRuns, within: Within = nowhere): void {
  useOfferedCommands(runs);
  const latest = useRef(runs);
  const region = useRef(within);
  // A plain effect runs after the paint, so a busy page would miss a key that is pressed at its first sight.
  useLayoutEffect(() => {
    latest.current = runs;
  });
  useLayoutEffect(() => {
    const bindings = bindingsOf(
      () => latest.current,
      () => region.current(),
    );
    return tinykeys(window, bindings, { ignore: () => false });
  }, []);
}
