/**
 * What to tell somebody whose browser lacks parts of the language that the studio uses.
 */
export function browserAdvice(): string | undefined {
  const isRecent = 'groupBy' in Map && 'union' in Set.prototype && 'take' in [].values();
  return isRecent
    ? undefined
    : 'This browser is too old for this panel: it needs Chrome or Edge 122, Firefox 131, Safari 18.4, or newer.';
}
