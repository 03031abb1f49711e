/** Two versions of a DAG, or of a function, compared. */
import type { DagDetail, FunctionDetail } from '@stormglass/contract';
import { GraphDiff } from './GraphDiff.tsx';
import { TextDiff } from '../diff/TextDiff.tsx';
import { dagChangesOf, dagText } from '../diff/dag-changes.ts';
import page from '../page/Page.module.css';

export interface VersionPair<T> {
  readonly before: T;
  readonly after: T;
}

export function DagDiff({ before, after }: VersionPair<DagDetail>) {
  return (
    <>
      {before.version !== after.version && dagText(before) === dagText(after) && (
        <p className={page['quiet']}>Both have the same graph.</p>
      )}
      <GraphDiff changes={dagChangesOf(before, after, [])} />
      <TextDiff before={dagText(before)} after={dagText(after)} />
    </>
  );
}

const settingsText = ({ language, timeoutMs, memoryMb }: FunctionDetail): string =>
  `language ${language}\ntime-out ${timeoutMs} ms\nmemory ${memoryMb} MB`;

export function FunctionDiff({ before, after }: VersionPair<FunctionDetail>) {
  return (
    <>
      {settingsText(before) !== settingsText(after) && (
        <TextDiff before={settingsText(before)} after={settingsText(after)} />
      )}
      {before.version !== after.version && before.source === after.source && (
        <p className={page['quiet']}>Both have the same code.</p>
      )}
      <TextDiff before={before.source} after={after.source} />
    </>
  );
}
