/** Two publishes of a DAG, or two versions of a function, compared. */
import { settingLinesOf } from '@stormglass/core';
import type { DagDetail, FunctionDetail, PublishDetail } from '@stormglass/contract';
import { GraphDiff } from './GraphDiff.tsx';
import { TextDiff } from '../../base/diff/TextDiff.tsx';
import { dagChangesOf, dagText } from '../../base/diff/dag-changes.ts';
import { BlockChanges } from '../../base/diff/BlockChanges.tsx';
import { blockChangesOf, withoutForms } from '../../base/diff/block-changes.ts';
import { isRecord } from '../../base/document/stored-document.ts';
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

function DagDiff({ before, after }: VersionPair<DagDetail>) {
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

function triggerText({ triggers }: PublishDetail, wanted: string): string {
  const trigger = triggers.find(({ name }) => name === wanted);
  if (trigger === undefined) return '';
  const { name: _name, dag: _dag, ...settings } = trigger;
  const linesOf = (holder: object): string[] =>
    Object.entries(holder).flatMap(([label, value]: [string, unknown]) =>
      isRecord(value) && label !== 'arguments'
        ? linesOf(value).map((line) => `${label} ${line}`)
        : `${label} ${typeof value === 'string' ? value : JSON.stringify(value)}`,
    );
  return linesOf(settings).join('\n');
}

/** The triggers and functions that differ, and then the drawing. */
export function PublishDiff({ before, after }: VersionPair<PublishDetail>) {
  const names = new Set([...before.triggers, ...after.triggers].map(({ name }) => name));
  const triggers = [...names]
    .map((name) => ({ name, before: triggerText(before, name), after: triggerText(after, name) }))
    .filter((texts) => texts.before !== texts.after);
  const functions = after.functions.flatMap((later) => {
    const earlier = before.functions.find(({ name }) => name === later.name) ?? later;
    const isSame = [codeText, settingsText].every((textOf) => textOf(earlier) === textOf(later));
    return isSame ? [] : { before: earlier, after: later };
  });
  const hasParts = triggers.length + functions.length > 0;
  const isRedrawn = before.dag.version !== after.dag.version;
  return (
    <>
      {triggers.map(({ name, ...texts }) => (
        <section key={name} className={page['stack']} aria-label={`Trigger ${name}`}>
          <h3>
            Trigger {name}
            {texts.before === '' ? ', added' : texts.after === '' && ', deleted'}
          </h3>
          <TextDiff {...texts} />
        </section>
      ))}
      {functions.map((pair) => (
        <section
          key={pair.after.name}
          className={page['stack']}
          aria-label={`Function ${pair.after.name}`}
        >
          <h3>Function {pair.after.name}</h3>
          <FunctionDiff {...pair} />
        </section>
      ))}
      {hasParts && isRedrawn && <h3>Drawing</h3>}
      {(isRedrawn || !hasParts) && <DagDiff before={before.dag} after={after.dag} />}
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
