/** An empty second window with this page's styles. It loads no page, so it works without a server. */
import { useEffect, useState } from 'react';

function furnish({ document: notes }: Window): void {
  const style = notes.createElement('style');
  const rules = [...document.styleSheets].flatMap(({ cssRules }) => Array.from(cssRules));
  style.textContent = rules.map(({ cssText }) => cssText).join('\n');
  notes.head.append(style);
  notes.title = 'Notes · Stormglass';
  notes.documentElement.lang = 'en';
  Object.assign(notes.documentElement.dataset, document.documentElement.dataset);
}

/** `open` returns false if the browser blocks the window. The window closes with the presentation. */
export function useNotesWindow(): readonly [notes: Window | undefined, open: () => boolean] {
  const [notes, setNotes] = useState<Window>();
  useEffect(() => {
    const close = () => notes?.close();
    notes?.addEventListener('pagehide', () => setNotes(undefined));
    addEventListener('pagehide', close);
    return () => {
      removeEventListener('pagehide', close);
      close();
    };
  }, [notes]);
  const open = () => {
    const opened =
      notes?.closed === false ? notes : window.open('', '', 'popup,width=1100,height=760');
    if (opened === null) return false;
    if (opened !== notes) furnish(opened);
    opened.focus();
    setNotes(opened);
    return true;
  };
  return [notes, open];
}
