/**
 * Past runs in SQLite, and the traffic that is counted from them.
 */
export { reach, type Way, waysOf } from './forgetting/run-ways.ts';
export { isLateKind } from './store/run-names.ts';
export { isLinked, linksOf, matcherOf, type RunLinks, Touches } from './forgetting/key-choice.ts';
export type { IndexRows } from './forgetting/query-touches.ts';
export { keyStateText } from './keys/key-state-text.ts';
export type { KeyVersions } from './keys/key-versions.ts';
export { TrafficFeed } from './live/traffic-feed.ts';
export { TrafficReader } from './live/traffic-reader.ts';
export type { TrafficSources } from './live/traffic-sources.ts';
export type { HistorySettings } from './service/history-service.ts';
export { HistoryThread } from './service/history-thread.ts';
export { RunHistory } from './service/history.ts';
export { eventPacker } from './store/closed-parts.ts';
export { purgeHistoryFile } from './store/database.ts';
export { historyEntriesOf, HistoryFileMaker, spaceOfHistoryKey } from './store/history-transfer.ts';
export type { TracedKeys } from './traces/read-trace.ts';
