/** An empty second window with this page's styles. It loads no page, so it works without a server. */
import { useEffect, useState } from 'react';
import { tabStorage } from '../../../base/storage/safe-storage.ts';

/** Set while a lecture goes from one page to another. It has the name of the window. */
const HANDED_OVER_AS = 'stormglass.notes-window';

let opened: Window | undefined;

function furnish({ document: notes }: Window): void {
  const style = notes.createElement('style');
  const rules = [...document.styleSheets].flatMap(({ cssRules }) => Array.from(cssRules));
  style.textContent = rules.map(({ cssText }) => cssText).join('\n');
  notes.head.replaceChildren(style);
  notes.body.replaceChildren();
  // `cssText` loses a shorthand that has a variable, if the rule also sets one of its longhands.
  notes.body.style.font = 'var(--text-base) / 20px var(--font-text)';
  notes.title = 'Notes · Stormglass';
  notes.documentElement.lang = 'en';
  Object.assign(notes.documentElement.dataset, document.documentElement.dataset);
}

function openWindow(name = `notes-${Math.random()}`): Window | undefined {
  opened = window.open('', name, 'popup,width=1100,height=760') ?? undefined;
  if (opened !== undefined) furnish(opened);
  return opened;
}

/** Leaves the window open for the next page of this tab, which takes it over. */
export function handOverNotes(): void {
  if (opened?.closed === false) tabStorage.setItem(HANDED_OVER_AS, opened.name);
}

function takeOver(): Window | undefined {
  const name = tabStorage.getItem(HANDED_OVER_AS);
  tabStorage.removeItem(HANDED_OVER_AS);
  return name === null ? undefined : openWindow(name);
}

/** `open` returns false if the browser blocks the window. The window closes with the presentation. */
export function useNotesWindow(): readonly [notes: Window | undefined, open: () => boolean] {
  const [notes, setNotes] = useState(takeOver);
  useEffect(() => {
    const close = () => {
      if (tabStorage.getItem(HANDED_OVER_AS) === null) notes?.close();
    };
    notes?.addEventListener('pagehide', () => setNotes(undefined));
    addEventListener('pagehide', close);
    return () => {
      removeEventListener('pagehide', close);
      close();
    };
  }, [notes]);
  const open = () => {
    const shown = notes?.closed === false ? notes : openWindow();
    shown?.focus();
    setNotes(shown);
    return shown !== undefined;
  };
  return [notes, open];
}
