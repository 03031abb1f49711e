/**
 * A message that names the supported browsers, if this one lacks JavaScript features that the studio uses.
 */
export function browserAdvice(): string | undefined {
  const isRecent = 'groupBy' in Map && 'union' in Set.prototype && 'take' in [].values();
  return isRecent
    ? undefined
    : 'This browser is too old for this panel: it needs Chrome or Edge 126, Firefox 135, Safari 18.4, or newer.';
}
