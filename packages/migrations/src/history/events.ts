/**
 * Migrates the events in the history's blocks. A block's text is searched before this runs, so a migration may
 * add a field but never rename one.
 */
import { hasFields } from '../fields.ts';
import { withDelivery } from '../runs/deliveries.ts';

/** In a string's JSON text every quote is escaped, so only a field's name matches. */
const hasField = (text: string, name: string): boolean => text.includes(`"${name}":`);

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns the same text for a current event, without parsing it. */
export function migrateEventText(kind: string, text: string): string {
  // Before format 18 a request has no `delivery`. One that was not sent has none today either.
  if (kind === 'fetch.finished' && !hasField(text, 'delivery') && !hasField(text, 'notSent')) {
    const event = parsed(text);
    if (hasFields(event))
      return JSON.stringify(withDelivery(event, event['status'], event['error']));
  }
  // Before format 18, a failure that a controller reported after a crash is told by its lack of `heardFrom`.
  if (kind === 'invocation.finished' && hasField(text, 'error') && !hasField(text, 'heardFrom')) {
    const event = parsed(text);
    if (hasFields(event) && event['mayLackRequests'] === undefined)
      return JSON.stringify({ ...event, mayLackRequests: true });
  }
  return text;
}
