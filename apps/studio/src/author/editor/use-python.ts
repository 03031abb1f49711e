/** Loads the editor's Python only for Python, and shows a draft's ports while it is typed. */
import type { FunctionDetail } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { type Language, showPorts, useFunctions } from '../../base/document/function-store.ts';

const TYPING_PAUSE_MS = 400;

/** Without a connection the editor shows plain text. */
const loadPython = () => import('./python-language.ts').catch(() => undefined);

export type Python = NonNullable<Awaited<ReturnType<typeof loadPython>>>;

/** `undefined` for another language, and until it has loaded. */
export function usePython(language: Language): Python | undefined {
  const [python, setPython] = useState<Python>();
  useEffect(() => {
    if (language === 'python') void loadPython().then(setPython);
  }, [language]);
  return language === 'python' ? python : undefined;
}

export function useTypedPorts({ name, export: exported, form }: FunctionDetail): void {
  const backend = useBackend();
  const typed = useFunctions((state) => state.drafts.get(name));
  const python = usePython(typed?.language ?? 'javascript');
  const source = typed?.source;
  useEffect(() => {
    if (python === undefined || source === undefined) return undefined;
    const timer = setTimeout(() => {
      const signature = python.signatureOf(source, { export: exported, form });
      if (signature !== undefined) showPorts(backend, name, signature);
    }, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [backend, name, python, source, exported, form]);
}
