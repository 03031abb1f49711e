/**
 * Keeps a Linux process's resident memory near what it uses. Two kinds would pile up outside every budget:
 * pages of a mapped store, once read, and memory that the C library has been given back but keeps.
 */
import { readFileSync } from 'node:fs';
import { setInterval, setTimeout } from 'node:timers/promises';
import type { Log } from '../log.ts';

/** The process grows while it starts, and needs the CPU for that. */
const FIRST_DELAY_MS = 2_500;
const INTERVAL_MS = 500;
/** Growth beyond the least size since the last trim at which each kind is trimmed again. */
const MAPPED_GROWTH_BYTES_MAX = 32 * 1024 * 1024;
const ANONYMOUS_GROWTH_BYTES_MAX = 16 * 1024 * 1024;
const MADV_DONTNEED = 4;

/** Read-only and shared with a file, so a page that is dropped comes back from the page cache unchanged. */
const FILE_MAPPING = /^(?<start>[\da-f]+)-(?<end>[\da-f]+) r--s /gmu;

/** The sum of the lines of the process's status that match. `undefined` while no file can be opened. */
function residentBytes(lines: RegExp): number | undefined {
  try {
    const matches = readFileSync('/proc/self/status', 'latin1').matchAll(lines);
    return matches.reduce((sum, { groups }) => sum + Number(groups?.['kb']) * 1024, 0);
  } catch {
    return undefined;
  }
}

const loadLibc = async () => (await import('koffi')).load(null);

async function loadDropMappedPages(): Promise<() => void> {
  const madvise = (await loadLibc()).func('int madvise(uintptr_t start, size_t bytes, int advice)');
  // In one turn, so that no mapping is closed and its addresses reused in between.
  return () => {
    for (const { groups } of readFileSync('/proc/self/maps', 'latin1').matchAll(FILE_MAPPING)) {
      const start = BigInt(`0x${groups?.['start']}`);
      madvise(start, BigInt(`0x${groups?.['end']}`) - start, MADV_DONTNEED);
    }
  };
}

async function loadTrimHeap(): Promise<() => Promise<void>> {
  const mallocTrim = (await loadLibc()).func('int malloc_trim(size_t pad)');
  // On another thread, because it may take tens of milliseconds.
  return () => new Promise((resolve) => mallocTrim.async(0, () => resolve()));
}

/** One kind of resident memory. */
interface Trimmable {
  /** Its lines in the process's status. */
  readonly lines: RegExp;
  readonly growthBytesMax: number;
  readonly loadTrim: () => Promise<() => Promise<void> | void>;
}

const TRIMMABLES: readonly Trimmable[] = [
  {
    // Files in a file system in memory count as shared memory.
    lines: /^Rss(?:File|Shmem):\s*(?<kb>\d+)/gmu,
    growthBytesMax: MAPPED_GROWTH_BYTES_MAX,
    loadTrim: loadDropMappedPages,
  },
  {
    lines: /^RssAnon:\s*(?<kb>\d+)/gmu,
    growthBytesMax: ANONYMOUS_GROWTH_BYTES_MAX,
    loadTrim: loadTrimHeap,
  },
];

async function keepTrimmed(kind: Trimmable, signal: AbortSignal): Promise<void> {
  let leastBytes = residentBytes(kind.lines) ?? Infinity;
  let trim: Awaited<ReturnType<Trimmable['loadTrim']>> | undefined;
  await setTimeout(FIRST_DELAY_MS, undefined, { signal, ref: false });
  for await (const _ of setInterval(INTERVAL_MS, undefined, { signal, ref: false })) {
    const bytes = residentBytes(kind.lines);
    if (bytes === undefined) continue;
    leastBytes = Math.min(leastBytes, bytes);
    if (bytes - leastBytes <= kind.growthBytesMax) continue;
    trim ??= await kind.loadTrim();
    await trim();
    leastBytes = residentBytes(kind.lines) ?? bytes;
  }
}

/**
 * Trims until the returned function is called. Does nothing on other systems, and gives up on a kind that
 * the C library cannot trim.
 */
export function startMemoryTrimmer(log: Log): () => void {
  const stopped = new AbortController();
  for (const kind of process.platform === 'linux' ? TRIMMABLES : []) {
    keepTrimmed(kind, stopped.signal).catch((error: unknown) => {
      if (!stopped.signal.aborted) log.info({ error: String(error) }, 'memory is not trimmed');
    });
  }
  return () => stopped.abort();
}
