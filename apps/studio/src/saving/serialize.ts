/** Serialises saving, renaming and catching up, so that none mistakes another's write for a remote change. */
let last: Promise<unknown> = Promise.resolve();

export function serialize<T>(task: () => Promise<T>): Promise<T> {
  const done = last.then(task);
  last = done.catch(() => undefined);
  return done;
}
