/** Tells two fingers on a trackpad from a mouse's wheel. Browsers report both as wheel events. Pure. */

type Wheel = Pick<
  WheelEvent,
  'ctrlKey' | 'metaKey' | 'deltaMode' | 'deltaX' | 'deltaY' | 'timeStamp'
>;

/** One notch of a wheel scrolls at least this many pixels, except on macOS. */
const NOTCH_MIN = 50;
/** On macOS a wheel scrolls by multiples of this. */
const MAC_NOTCH = 4.000244140625;
/** Events closer than this belong to one gesture. */
const PAUSE_MS = 160;

/** Returns a test for the events of one element. A swipe starts gently, and stays one when it speeds up. */
export function swipeDetector(): (wheel: Wheel) => boolean {
  let swipedAtMs = -Infinity;
  // Firefox reports a wheel in lines only if `deltaMode` is read before the deltas.
  return ({ deltaMode, deltaX, deltaY, ctrlKey, metaKey, timeStamp }) => {
    // A pinch comes with Ctrl.
    if (ctrlKey || metaKey || deltaMode !== 0) return false;
    const isGentle = Math.abs(deltaY) < NOTCH_MIN && deltaY % MAC_NOTCH !== 0;
    const isSwipe = deltaX !== 0 || isGentle || timeStamp - swipedAtMs < PAUSE_MS;
    if (isSwipe) swipedAtMs = timeStamp;
    return isSwipe;
  };
}
