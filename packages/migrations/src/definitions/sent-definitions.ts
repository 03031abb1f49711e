/**
 * Migrates the functions, DAGs, triggers and indexes that people keep in files and send to the API: single
 * bodies, bundles, and the Lab's experiments.
 */
import { type Fields, hasFields } from '../fields.ts';
import { withStatedSettings, withStatedTriggerSettings } from './stored-definitions.ts';

const EDITION = 2027;

const REMOVED_FIELDS = new Map([
  [
    'edition',
    'editions are gone, and every definition has the safe defaults. Remove the field, and state ' +
      'the settings that you need, as CHANGELOG.md describes for 2.0.0',
  ],
  [
    'decodeCharset',
    'a text body is always read in the charset that it states. Remove the field, and read ' +
      'request.bytes to decode a body yourself',
  ],
]);

/** For a field that a schema does not know: why it was removed, and what to do instead. */
export const adviceOnRemovedField = (field: string): string | undefined =>
  REMOVED_FIELDS.get(field);

/**
 * Reads `"edition": 2027` in the body of a function, a DAG, a trigger or an index. Of all its defaults, only
 * the rollback of a 4xx is not today's. Any other edition stays in the body, whose schema refuses it.
 */
export function migrateBody(body: unknown): unknown {
  if (!hasFields(body) || body['edition'] !== EDITION) return body;
  const { edition: _edition, ...rest } = body;
  const { http } = rest;
  return hasFields(http)
    ? { ...rest, http: { ...http, rollbackOn4xx: http['rollbackOn4xx'] ?? true } }
    : rest;
}

const LISTS = ['functions', 'dag', 'dags', 'triggers', 'indexes'] as const;

/** Applies `migrate` to each definition in a bundle. Returns the same object if none changes. */
function mapDefinitions(
  bundle: Fields,
  migrate: (body: Fields, list: (typeof LISTS)[number]) => unknown,
): Fields {
  const changed = LISTS.flatMap((list) => {
    const value = bundle[list];
    const bodies: readonly unknown[] = Array.isArray(value) ? value : [value];
    const migrated = bodies.map((body) => (hasFields(body) ? migrate(body, list) : body));
    if (migrated.every((body, at) => Object.is(body, bodies[at]))) return [];
    return [[list, Array.isArray(value) ? migrated : migrated[0]] as const];
  });
  return changed.length === 0 ? bundle : { ...bundle, ...Object.fromEntries(changed) };
}

/** A definition in a bundle of format 1 has the defaults of its own edition, or of none. */
function fromFormat1(body: Fields, list: (typeof LISTS)[number]): unknown {
  if ((body['edition'] ?? EDITION) !== EDITION) return body;
  if (list === 'triggers') return withStatedTriggerSettings(body, body['dag'] !== undefined);
  if (list !== 'indexes') return withStatedSettings(body);
  const { edition: _edition, ...index } = body;
  return index;
}

/** In format 2, `edition` at the top comes from a folder's stormglass.json, and applies to every definition. */
export function migrateBundle(bundle: unknown): unknown {
  if (!hasFields(bundle)) return bundle;
  if (bundle['stormglass'] === 1)
    return migrateBundle({ ...mapDefinitions(bundle, fromFormat1), stormglass: 2 });
  if (bundle['edition'] !== EDITION) return mapDefinitions(bundle, migrateBody);
  const { edition, ...rest } = bundle;
  return mapDefinitions(rest, (body) => migrateBody({ edition, ...body }));
}

/** Migrates the `draft` of a request to run, which has `functions` and a `dag` like a bundle. */
export function migrateInvocation(body: unknown): unknown {
  if (!hasFields(body) || !hasFields(body['draft'])) return body;
  const draft = mapDefinitions(body['draft'], migrateBody);
  return draft === body['draft'] ? body : { ...body, draft };
}

/** The Lab plays no endpoints and no Python, so an experiment needs none of the settings of an edition. */
export function migrateExperiment(experiment: unknown): unknown {
  if (!hasFields(experiment)) return experiment;
  return mapDefinitions(experiment, (body) => {
    const { edition: _edition, ...rest } = body;
    return 'edition' in body ? rest : body;
  });
}
