/**
 * The fields of functions, DAGs and triggers that older clients and older machines do not know
 * (docs/reference/events.md#versions).
 */
import { type DagShape, settingTable, sinksOf, triggerSettingTable } from '@stormglass/core';

interface NewerField {
  /** From the body to the field. A list on the way stands for each of its entries. */
  readonly path: readonly string[];
  /** The contract version that added it. */
  readonly since: number;
  /** The field beside it that it qualifies. It stays only while that one is unchanged. */
  readonly qualifies?: string;
}

const newerFields: readonly NewerField[] = [
  ...Object.entries({ ...settingTable, ...triggerSettingTable }).map(([name, { since }]) => ({
    path: [name],
    since,
  })),
  { path: ['blobs'], since: 21, qualifies: 'language' },
  { path: ['hashes'], since: 21, qualifies: 'language' },
  { path: ['edges', 'required'], since: 20 },
  { path: ['nodes', 'wait', 'cors'], since: 20 },
  { path: ['http', 'rollbackOn5xx'], since: 20 },
  { path: ['http', 'stream'], since: 20 },
  { path: ['http', 'rollbackOn4xx'], since: 21 },
  { path: ['http', 'async'], since: 21 },
  { path: ['failure'], since: 21 },
  { path: ['nodes', 'wait', 'answer'], since: 21 },
  { path: ['nodes', 'eachKey'], since: 21, qualifies: 'each' },
  { path: ['nodes', 'shield'], since: 21 },
  { path: ['key', 'on'], since: 21 },
  { path: ['http', 'stableKeys'], since: 24 },
];

/** The contract version of the release whose machines may be in a cluster during a rolling upgrade. */
const LAST_RELEASE = 23;

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

const entriesOf = (list: unknown): Fields[] => [list].flat().filter(isFields);

/** A node has an id, and an edge has ends. */
const identityOf = ({ id, from, to, parameter }: Fields): string =>
  JSON.stringify([id, from, to, parameter]);

/** The stored entry for each sent one. Of several edges with the same ends, that with the same condition. */
function counterpartsOf(sent: Fields[], stored: Fields[]): (Fields | undefined)[] {
  const [sentAlike, storedAlike] = [Map.groupBy(sent, identityOf), Map.groupBy(stored, identityOf)];
  return sent.map((entry) => {
    const alike = storedAlike.get(identityOf(entry)) ?? [];
    const isOnly = alike.length === 1 && sentAlike.get(identityOf(entry))?.length === 1;
    return alike.find(({ when }) => isOnly || when === entry['when']);
  });
}

function withField<T>(sent: T, stored: unknown, field: NewerField): T {
  const {
    path: [name = '', ...below],
    qualifies,
  } = field;
  if (!isFields(sent) || !isFields(stored) || stored[name] === undefined) return sent;
  const [own, kept, inner] = [sent[name], stored[name], { ...field, path: below }];
  if (below.length === 0) {
    const isChanged = qualifies !== undefined && sent[qualifies] !== stored[qualifies];
    return own !== undefined || isChanged ? sent : { ...sent, [name]: kept };
  }
  if (own === undefined) return sent;
  if (!Array.isArray(own)) return { ...sent, [name]: withField(own, kept, inner) };
  const entries = entriesOf(own);
  const counterparts = counterpartsOf(entries, entriesOf(kept));
  return { ...sent, [name]: entries.map((entry, at) => withField(entry, counterparts[at], inner)) };
}

type Saved = Partial<DagShape> & { readonly respondWith?: readonly string[] | undefined };

/** A client that does not know `respondWith` could not fix it after it has changed the sinks. */
function withRespondersLeft<Body extends Saved>(body: Body): Body {
  const { nodes = [], edges = [], respondWith } = body;
  const sinks = new Set(sinksOf({ nodes, edges }));
  return { ...body, respondWith: respondWith?.filter((node) => sinks.has(node)) };
}

/** A client drops the fields that it does not know from what it reads, so they stay when it saves. */
export function withNewerFields<Body extends object>(
  clientVersion: number,
  body: Body,
  stored: object | undefined,
): Body {
  const whole = newerFields
    .filter(({ since }) => clientVersion < since)
    .reduce((sofar, field) => withField(sofar, stored, field), body);
  const isKept = hasField(whole, ['respondWith']) && !hasField(body, ['respondWith']);
  return isKept ? withRespondersLeft(whole) : whole;
}

const hasField = (value: unknown, [name, ...below]: NewerField['path']): boolean =>
  name === undefined
    ? value !== undefined
    : entriesOf(value).some((entry) => hasField(entry[name], below));

/** The name of a field in this body that a machine of the last release would misread. */
export function unreleasedFieldOf(body: object): string | undefined {
  return newerFields
    .find(({ path, since }) => since > LAST_RELEASE && hasField(body, path))
    ?.path.at(-1);
}

/** Each setting that this contract version or a later one has added, as `undefined`. */
export const unsetSince = (version: number): Fields =>
  Object.fromEntries(
    newerFields.flatMap(({ path: [name, ...below], since }) =>
      since >= version && below.length === 0 ? [[name, undefined]] : [],
    ),
  );
