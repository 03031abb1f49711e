/** Limits how often a state is sent. */

/** Returns a function that runs `action` at once, or else when `intervalMs` have passed since its last run. */
export function paced(intervalMs: number, action: () => void): () => void {
  let status: 'idle' | 'resting' | 'due' = 'idle';
  const run = () => {
    status = 'resting';
    setTimeout(() => {
      if (status === 'due') run();
      else status = 'idle';
    }, intervalMs);
    action();
  };
  return () => {
    if (status === 'idle') run();
    else status = 'due';
  };
}
