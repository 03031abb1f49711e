/**
 * Returns freed memory to Linux. The C library would keep it, so a process would stay as large as it once
 * was, outside every budget.
 */
import { setInterval, setTimeout } from 'node:timers/promises';
import type { Log } from '../log.ts';
import { anonymousBytes } from './anonymous-memory.ts';

/** The process grows while it starts, and needs the CPU for that. */
const FIRST_DELAY_MS = 2_500;
const INTERVAL_MS = 500;
/** Growth beyond the least size since the last trim at which the next one begins. */
const GROWTH_BYTES_MAX = 16 * 1024 * 1024;

async function loadTrim(): Promise<() => Promise<void>> {
  const mallocTrim = (await import('koffi')).load(null).func('int malloc_trim(size_t pad)');
  // On another thread, because it may take tens of milliseconds.
  return () => new Promise((resolve) => mallocTrim.async(0, () => resolve()));
}

async function keepTrimmed(signal: AbortSignal): Promise<void> {
  let leastBytes = anonymousBytes() ?? Infinity;
  let trim: (() => Promise<void>) | undefined;
  await setTimeout(FIRST_DELAY_MS, undefined, { signal, ref: false });
  for await (const _ of setInterval(INTERVAL_MS, undefined, { signal, ref: false })) {
    const bytes = anonymousBytes();
    if (bytes === undefined) continue;
    leastBytes = Math.min(leastBytes, bytes);
    if (bytes - leastBytes <= GROWTH_BYTES_MAX) continue;
    trim ??= await loadTrim();
    await trim();
    leastBytes = anonymousBytes() ?? bytes;
  }
}

/**
 * Trims until the returned function is called. Does nothing on other systems, and gives up if the C library
 * cannot trim.
 */
export function startMemoryTrimmer(log: Log): () => void {
  const stopped = new AbortController();
  if (process.platform === 'linux') {
    keepTrimmed(stopped.signal).catch((error: unknown) => {
      if (!stopped.signal.aborted) log.info({ error: String(error) }, 'memory is not trimmed');
    });
  }
  return () => stopped.abort();
}
