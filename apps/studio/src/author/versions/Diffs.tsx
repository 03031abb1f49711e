/** Two versions of a DAG, or of a function, compared. */
import { settingLinesOf } from '@stormglass/core';
import type { DagDetail, FunctionDetail } from '@stormglass/contract';
import { GraphDiff } from './GraphDiff.tsx';
import { TextDiff } from '../../base/diff/TextDiff.tsx';
import { dagChangesOf, dagText } from '../../base/diff/dag-changes.ts';
import { BlockChanges } from '../../base/diff/BlockChanges.tsx';
import { blockChangesOf, withoutForms } from '../../base/diff/block-changes.ts';
import page from '../../base/page/Page.module.css';

export interface VersionPair<T> {
  readonly before: T;
  readonly after: T;
}

/** The blocks that differ, and the texts of both versions without what those rows tell. */
export function describeChanges({ before, after }: VersionPair<DagDetail>) {
  const blocks = blockChangesOf(before, after);
  const texts = {
    before: dagText(withoutForms(before, after, blocks)),
    after: dagText(withoutForms(after, before, blocks)),
  };
  return { blocks, texts, hasRest: blocks.length === 0 || texts.before !== texts.after };
}

export function DagDiff({ before, after }: VersionPair<DagDetail>) {
  const { blocks, texts, hasRest } = describeChanges({ before, after });
  return (
    <>
      {before.version !== after.version && dagText(before) === dagText(after) && (
        <p className={page['quiet']}>Both have the same graph.</p>
      )}
      <BlockChanges changes={blocks} />
      <GraphDiff changes={dagChangesOf(before, after, [])} />
      {hasRest && <TextDiff {...texts} />}
    </>
  );
}

const settingsText = ({
  language,
  timeoutMs,
  memoryMb,
  packages = {},
  env = {},
  export: exported,
  form,
  ...settings
}: FunctionDetail): string =>
  [
    `language ${language}\ntimeout ${timeoutMs} ms\nmemory ${memoryMb} MB`,
    ...settingLinesOf(settings),
    ...(exported ? [`export ${exported}`] : []),
    ...(form ? [`form ${form}`] : []),
    ...Object.entries(packages).map(([name, version]) => `package ${name} ${version}`),
    ...Object.entries(env).map(([name, value]) => `env ${name} ${JSON.stringify(value)}`),
  ].join('\n');

/** The source, then each of its files. */
export const codeText = ({ source, files = {} }: FunctionDetail): string =>
  [source, ...Object.entries(files).map(([file, text]) => `// ${file}\n${text}`)].join('\n\n');

export function FunctionDiff({ before, after }: VersionPair<FunctionDetail>) {
  return (
    <>
      {settingsText(before) !== settingsText(after) && (
        <TextDiff before={settingsText(before)} after={settingsText(after)} />
      )}
      {before.version !== after.version && codeText(before) === codeText(after) && (
        <p className={page['quiet']}>Both have the same code.</p>
      )}
      <TextDiff before={codeText(before)} after={codeText(after)} />
    </>
  );
}
