/** The code of an experiment, one module at a time. */
import type { LabFunction } from '@stormglass/contract/lab';
import { lazy, useState } from 'react';
import { loadCodeEditor } from '../../../author/editor/load-code-editor.ts';
import { Region } from '../../../base/ui/Region.tsx';
import { Select } from '../../../base/ui/Select.tsx';
import styles from './Setup.module.css';

const CodeEditor = lazy(loadCodeEditor);

interface SourcesProps {
  readonly modules: readonly (Pick<LabFunction, 'name' | 'source'> &
    Partial<Pick<LabFunction, 'language' | 'files' | 'env' | 'artifact'>>)[];
  /** Omit to show the code read-only. */
  readonly onChange?: (index: number, source: string) => void;
}

export function Sources({ modules, onChange }: SourcesProps) {
  const [index, setIndex] = useState(0);
  const shown = modules[index];
  if (shown === undefined) return <p>There is no code.</p>;
  const isBuilt = shown.artifact !== undefined;
  const edit = isBuilt ? undefined : onChange;
  return (
    <div className={styles['sources']}>
      <Select
        label="Function"
        isLabelHidden
        choices={modules.map(({ name }, at) => ({ id: String(at), label: name }))}
        value={String(index)}
        onChange={(id) => setIndex(Number(id))}
      />
      {isBuilt && (
        <p className={styles['built']}>
          Read-only: what runs is a build of this code with its imports, which only a server can
          make.
        </p>
      )}
      {/* Esc releases the Tab key in the editor. It must not close the dialog and discard the edit. */}
      <div
        className={styles['editor']}
        onKeyDown={(event) => {
          if (event.key === 'Escape' && edit !== undefined) event.stopPropagation();
        }}
      >
        <Region>
          <CodeEditor
            key={index}
            label={`Code of ${shown.name}`}
            source={shown.source}
            language={shown.language ?? 'javascript'}
            problem={undefined}
            isFunction
            beside={shown}
            {...(edit && { onChange: (source: string) => edit(index, source) })}
          />
        </Region>
      </div>
    </div>
  );
}
