/**
 * Answers the bridge's questions about a call's repeatable times and random numbers.
 */
import { createHmac } from 'node:crypto';
import { type ClockReadings, type Repeatable, taggedDigits } from '@stormglass/runtime';

/** The random digits that have this name in the call. They reveal nothing about any others. */
export function drawnDigits(repeatable: Repeatable | undefined, name: string): string | undefined {
  const key = repeatable?.randomKey();
  return key && createHmac('sha256', key).update(name).digest('hex');
}

export function answerRepeatable(
  repeatable: Repeatable | undefined,
  what: 'clock' | 'readings' | 'draw',
  text: string,
): string | undefined {
  if (what === 'draw') {
    repeatable?.noteDrawn();
    const hex = drawnDigits(repeatable, text);
    return hex && repeatable && text.startsWith('uuid ')
      ? taggedDigits(hex, repeatable.uuidTag())
      : hex;
  }
  if (what === 'clock') return JSON.stringify(repeatable?.earlierClock());
  const readings: ClockReadings = JSON.parse(text);
  repeatable?.noteClock(readings);
  return undefined;
}
