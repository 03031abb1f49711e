/** The source that a block runs, to read. */
import { lazy } from 'react';
import type { Card } from '../../base/blocks/drawing.ts';
import { useBlockSources } from '../../base/blocks/use-block-functions.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { nodeIn } from '../../base/document/outputs.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { loadCodeEditor } from '../editor/load-code-editor.ts';
import { Hint } from '../panel-parts/parts.tsx';
import styles from './Panel.module.css';

const CodeEditor = lazy(loadCodeEditor);

export function BlockSource({ card }: { readonly card: Card }) {
  const name = nodeIn(useDocument(), card.entry)?.function;
  const source = useBlockSources().find((candidate) => candidate.name === name)?.source;
  return (
    <>
      <div className={styles['code']}>
        <Suspense>
          {source !== undefined && (
            <CodeEditor
              key={name}
              label={`Source of ${name}`}
              source={source}
              language="javascript"
              problem={undefined}
            />
          )}
        </Suspense>
      </div>
      <div className={styles['codeNote']}>
        <Hint>
          Every block of this kind runs the function <code>{name}</code>. <code>form</code> is what
          you have filled in, and <code>from1</code>, <code>from2</code> and so on are the results
          whose fields it uses.
        </Hint>
      </div>
    </>
  );
}
