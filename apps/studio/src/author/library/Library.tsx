/** The blocks and the functions: found by typing, and dragged or clicked onto the canvas. */
import type { FunctionSummary } from '@stormglass/contract';
import { PanelLeftClose, Search } from 'lucide-react';
import { Fragment, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/shallow';
import { useBackend } from '../../base/backend/backend.ts';
import { loadFunctions, useFunctions } from '../../base/document/function-store.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { LongList } from '../../base/ui/LongList.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { useFromSketch } from '../drawing/use-drawing.ts';
import { matchBlocks, NEW_FUNCTION } from './blocks.ts';
import { pickEntry } from './library-store.ts';
import { BlockItem, FunctionItem } from './LibraryItem.tsx';
import { foldFunctions, isNamed, matchFunctions } from './match-functions.ts';
import { NewFunction } from './NewFunction.tsx';
import { useListedFunctions } from './use-listed-functions.ts';
import styles from './Library.module.css';

const listOf = (items: readonly FunctionSummary[], label: string) => (
  <ul aria-label={label}>
    <LongList items={items}>
      {({ name, parameters }) => (
        <FunctionItem key={name} name={name} ports={parameters.join(', ')} />
      )}
    </LongList>
  </ul>
);

function FunctionList({ text }: { readonly text: string }) {
  const backend = useBackend();
  const functions = useListedFunctions();
  const drafted = useFunctions(useShallow(({ drafts }) => [...drafts.keys()]));
  const problem = useFunctions((state) => state.listProblem);
  const open = useStore(selectionStore, ({ openFunction }) => openFunction);
  const used = useFromSketch(({ document }) => document.nodes.map((node) => node.function));
  const [isUnfolded, setUnfolded] = useState(false);
  if (functions === undefined) {
    if (problem === undefined) return <p className={styles['quiet']}>Loading…</p>;
    const reload = (
      <Button size="small" onPress={() => void loadFunctions(backend)}>
        Try again
      </Button>
    );
    return (
      <Notice tone="danger" actions={reload}>
        {problem.detail}
      </Notice>
    );
  }
  if (functions.length === 0) return null;
  const found = matchFunctions(functions, text);
  if (found.length === 0)
    return (
      <p className={styles['quiet']}>{`0 of ${functions.length} functions match “${text}”.`}</p>
    );
  if (text.trim() !== '') return listOf(found, 'Functions');
  // No row may move under the pointer while the whole list is in use.
  const wanted = [...(isUnfolded ? [] : [open]), ...drafted, ...used];
  const { shown, folded } = foldFunctions(found, wanted);
  return (
    <>
      {listOf(shown, 'Functions')}
      {folded.length > 0 && (
        <Button
          size="small"
          variant="plain"
          aria-expanded={isUnfolded}
          data-testid="more-functions"
          onPress={() => setUnfolded(!isUnfolded)}
        >
          {isUnfolded ? 'Show fewer' : `Show ${countText(folded.length, 'other function')}`}
        </Button>
      )}
      {isUnfolded && listOf(folded, 'Other functions')}
    </>
  );
}

export function Library({ onHide }: { readonly onHide: () => void }) {
  const [text, setText] = useState('');
  const [isCreating, setCreating] = useState(false);
  const blocks = matchBlocks(text).filter(({ id }) => id !== 'new');
  const isSearching = text.trim() !== '';
  const functions = matchFunctions(useListedFunctions() ?? [], text);
  const groups = Map.groupBy([...blocks, NEW_FUNCTION], ({ id, group }) =>
    isSearching && id !== 'new' ? 'Blocks and settings' : group,
  );
  /** Takes what the plus would list first. */
  function pickFirst() {
    const [first] = functions;
    const [block] = first !== undefined && isNamed(first.name, text) ? [] : blocks;
    if (block !== undefined) pickEntry(block.choice);
    else if (first !== undefined) pickEntry({ function: first.name });
    else return;
    setText('');
  }
  return (
    <nav className={styles['library']} aria-label="Library" data-region>
      <div className={styles['head']}>
        <label className={styles['search']}>
          <Search size={16} aria-hidden />
          <input
            aria-label="Search the library"
            placeholder="Add a node"
            spellCheck={false}
            value={text}
            onChange={(event) => setText(event.target.value)}
            onKeyDown={({ key }) => {
              if (key === 'Enter' && isSearching) pickFirst();
            }}
            data-testid="library-search"
          />
          {text === '' && <kbd aria-hidden>N</kbd>}
        </label>
        <span className={styles['hide']}>
          <IconButton label="Hide the library" onPress={onHide}>
            <PanelLeftClose size={16} aria-hidden />
          </IconButton>
        </span>
      </div>
      <div className={styles['list']}>
        {[...groups].map(([title, own]) => (
          <Fragment key={title}>
            <h2 className={styles['title']}>{title}</h2>
            <ul aria-label={title}>
              {own.map((block) => (
                <BlockItem
                  key={block.id}
                  block={block}
                  onPress={() => (block.id === 'new' ? setCreating(true) : pickEntry(block.choice))}
                />
              ))}
            </ul>
          </Fragment>
        ))}
        {isCreating && (
          <NewFunction
            onDone={(name) => {
              setCreating(false);
              if (name === undefined) return;
              setText('');
              pickEntry({ function: name, isNew: true });
            }}
          />
        )}
        <FunctionList text={text} />
      </div>
    </nav>
  );
}
