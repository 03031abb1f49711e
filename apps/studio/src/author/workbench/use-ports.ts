/** The ports of a function as its code is on the screen. While that does not parse, the last ones stay. */
import type { FunctionDetail } from '@stormglass/contract';
import type { Parameter } from '@stormglass/core';
import { useEffect, useMemo, useState } from 'react';
import type { FunctionCode } from '../../base/document/function-store.ts';

const TYPING_PAUSE_MS = 400;

/** The parser is large, so it loads only for a draft. Without a connection the ports are unknown. */
export async function portsOfDraft(saved: FunctionDetail, draft: FunctionCode) {
  const checks = await import('@stormglass/functions/check').catch(() => undefined);
  return checks?.portsOf({ source: draft.source, language: draft.language, files: saved.files });
}

export function usePorts(saved: FunctionDetail, draft: FunctionCode | undefined) {
  const [ofDraft, setOfDraft] = useState<readonly Parameter[]>();
  useEffect(() => {
    if (draft === undefined) return undefined;
    const read = async () => {
      const ports = await portsOfDraft(saved, draft);
      setOfDraft((before) => ports ?? before);
    };
    const timer = setTimeout(() => void read(), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [saved, draft]);
  const published = useMemo(
    () => saved.parameters.map((name) => ({ name, required: !saved.optional.includes(name) })),
    [saved],
  );
  return draft === undefined ? published : (ofDraft ?? published);
}
