/** The dialog in which the user writes a rule. */
import type { Experiment } from '@stormglass/contract/lab';
import { type KeyboardEvent, lazy, useState } from 'react';
import { loadCodeEditor } from '../../../author/editor/load-code-editor.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Dialog } from '../../../base/ui/Dialog.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { Suspense } from '../../../base/ui/Suspense.tsx';
import { changeExperiment } from '../lab-store.ts';
import { RuleInputs } from './RuleInputs.tsx';
import { isOffered } from './RuleMenu.tsx';
import styles from './Search.module.css';

const CodeEditor = lazy(loadCodeEditor);
const BLANK = {
  title: 'My rule',
  source: 'export default\n  ({ read, results, keys }) =>\n    true',
};

interface RuleEditorProps {
  readonly rule: Experiment['rule'];
  readonly onSearch: () => void;
  readonly onClose: () => void;
}

export function RuleEditor({ rule = BLANK, onSearch, onClose }: RuleEditorProps) {
  const [title, setTitle] = useState(isOffered(rule) ? BLANK.title : rule.title);
  const [source, setSource] = useState(rule.source.trimEnd());
  const search = () => {
    changeExperiment({ rule: { title, source } });
    onClose();
    onSearch();
  };
  const [isChanged, setChanged] = useState(false);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    search();
  };
  return (
    <Dialog
      title="The rule"
      isWide
      isChanged={isChanged}
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button slot="close">Cancel</Button>
          <Button variant="primary" onPress={search}>
            Search now
          </Button>
        </>
      }
    >
      <div className={styles['rule']} onKeyDownCapture={onKeyDown}>
        <Field label="Title of the rule" value={title} onChange={setTitle} />
        <div className={styles['editor']}>
          <Suspense>
            <CodeEditor
              label="Code of the rule"
              language="javascript"
              source={source}
              problem={undefined}
              onChange={(typed) => {
                setSource(typed);
                setChanged(true);
              }}
            />
          </Suspense>
        </div>
        <p>A rule returns true while all is well. It gets:</p>
        <RuleInputs />
      </div>
    </Dialog>
  );
}
