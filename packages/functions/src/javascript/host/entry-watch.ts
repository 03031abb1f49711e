/**
 * Notified of every entry into an isolate, so that the watchdog can end one that ignores its time
 * limit.
 */
export interface EntryWatch {
  readonly enter: (callId: string, budgetMs: number, functionName: string) => void;
  readonly leave: () => void;
}
