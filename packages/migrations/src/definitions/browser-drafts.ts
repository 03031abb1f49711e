/**
 * Migrates the unpublished DAGs that the studio keeps in the browser, each with its whole undo history.
 */
import { hasFields } from '../fields.ts';
import { withStatedTriggerSettings } from './stored-definitions.ts';

function withoutEdition(holder: unknown): unknown {
  if (!hasFields(holder)) return holder;
  const { edition: _edition, ...rest } = holder;
  return rest;
}

const mapList = (list: unknown, migrate: (entry: unknown) => unknown): unknown =>
  Array.isArray(list) ? list.map((entry) => migrate(entry)) : list;

/** A change without a `body` deletes its trigger. */
function migrateTriggerChange(change: unknown): unknown {
  if (!hasFields(change) || !hasFields(change['body'])) return change;
  const { body } = change;
  return { ...change, body: withStatedTriggerSettings(body, body['dag'] !== undefined) };
}

const migrateCommand = (command: unknown): unknown =>
  hasFields(command) && command['type'] === 'set-trigger'
    ? migrateTriggerChange(command)
    : withoutEdition(command);

const migrateGesture = (gesture: unknown): unknown =>
  hasFields(gesture)
    ? { ...gesture, commands: mapList(gesture['commands'], migrateCommand) }
    : gesture;

/** In format 1, the DAG and its triggers may have an `edition`. */
export function migrateBrowserDraft(draft: unknown): unknown {
  if (!hasFields(draft) || draft['format'] !== 1) return draft;
  const { base, triggers, gestures, saved } = draft;
  return {
    ...draft,
    format: 2,
    base: withoutEdition(base),
    triggers: mapList(triggers, migrateTriggerChange),
    gestures: mapList(gestures, migrateGesture),
    saved: hasFields(saved) ? { ...saved, document: withoutEdition(saved['document']) } : saved,
  };
}
