/**
 * Shows how far a step has come: in one line on a terminal, and in a line for each quarter in a log.
 */
const LOGGED_STEP = 25;

/** Runs `work`, which reports the share of it that is done, from 0 to 1. */
export async function withProgress<T>(
  label: string,
  work: (onProgress: (share: number) => void) => Promise<T>,
): Promise<T> {
  const { stdout } = process;
  const step = stdout.isTTY ? 1 : LOGGED_STEP;
  let shown = -1;
  const show = (percent: number): void => {
    if (percent <= shown) return;
    shown = percent;
    stdout.write(stdout.isTTY ? `\r  ${label}: ${percent}%` : `  ${label}: ${percent}%\n`);
  };
  show(0);
  try {
    const result = await work((share) => show(Math.floor(Math.min(99, 100 * share) / step) * step));
    show(100);
    return result;
  } finally {
    if (stdout.isTTY) stdout.write('\n');
  }
}

/** Where a command says what it does. */
export interface Report {
  readonly say: (line: string) => void;
  readonly withProgress: typeof withProgress;
}

export const consoleReport: Report = { say: console.log, withProgress };

/** Returns a function that takes the bytes just done, and reports their share of all `sizes`. */
export function shareCounter(
  sizes: readonly number[],
  onProgress: (share: number) => void,
): (bytes: number) => void {
  const totalBytes = sizes.reduce((sum, bytes) => sum + bytes, 1);
  let doneBytes = 0;
  return (bytes) => {
    doneBytes += bytes;
    onProgress(Math.min(1, doneBytes / totalBytes));
  };
}
