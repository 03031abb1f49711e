/**
 * Announces user code before it runs. A thread cannot interrupt its own endless loop, so another thread
 * must already know whose code it is.
 */
export type UserCode =
  | { readonly kind: 'function'; readonly name: string }
  | { readonly kind: 'rule' };

let watcher: ((code: UserCode) => void) | undefined;

/** Replaces the thread's watcher. */
export function watchUserCode(onEnter: (code: UserCode) => void): void {
  watcher = onEnter;
}

export function announce(code: UserCode): void {
  watcher?.(code);
}
