/** The rule's title and source. An edit is a draft until the next search. */
import { type Experiment, offeredRules } from '@stormglass/contract/lab';
import { ChevronDown } from 'lucide-react';
import { type KeyboardEvent, lazy, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { loadCodeEditor } from '../../../author/editor/load-code-editor.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { changeExperiment, labStore } from '../lab-store.ts';
import { RuleInputs } from './RuleInputs.tsx';
import { stopSearch } from './use-search.ts';
import { Suspense } from '../../../base/ui/Suspense.tsx';
import styles from './Search.module.css';

type Rule = NonNullable<Experiment['rule']>;

const CodeEditor = lazy(loadCodeEditor);
const BLANK: Rule = {
  title: 'My rule',
  source: 'export default\n  ({ read, results, keys }) =>\n    true',
};

/** The user's own rule in one opening of the Lab. It survives a visit to Play, or to an offered rule. */
const drafts = createStore<{
  readonly labId?: number | undefined;
  readonly own?: Rule;
  readonly replaces?: Rule | undefined;
}>(() => ({}));

const isOffered = ({ source }: Rule): boolean => offeredRules.some((one) => one.source === source);

interface RuleEditorProps {
  readonly experiment: Experiment;
  readonly isSearching: boolean;
  readonly onRestart: () => void;
}

export function RuleEditor({ experiment: { rule }, isSearching, onRestart }: RuleEditorProps) {
  const labId = useStore(labStore, ({ open }) => open?.id);
  const [isHelpOpen, setHelpOpen] = useState(false);
  const draft = useStore(drafts);
  const own = draft.labId === labId ? draft.own : undefined;
  const shown = (draft.replaces === rule ? own : rule) ?? rule ?? BLANK;
  const isChanged = shown.source !== rule?.source || shown.title !== rule.title;
  const rules = [isOffered(shown) ? (own ?? BLANK) : shown, ...offeredRules];
  const edit = (change: Partial<Rule>) =>
    drafts.setState({
      labId,
      replaces: rule,
      own: { ...shown, ...(isOffered(shown) && { title: BLANK.title }), ...change },
    });
  const pick = (picked: Rule = BLANK) => {
    if (!isOffered(shown)) edit({});
    if (picked === BLANK) edit(BLANK);
    else changeExperiment({ rule: { ...picked } });
  };
  const search = () => (isChanged ? changeExperiment({ rule: { ...shown } }) : onRestart());
  const onKeyDown = (event: KeyboardEvent) => {
    if (
      event.key !== 'Enter' ||
      !(event.ctrlKey || event.metaKey || event.target instanceof HTMLTextAreaElement)
    )
      return;
    event.preventDefault();
    event.stopPropagation();
    search();
  };
  const canStop = isSearching && !isChanged;
  return (
    <section aria-label="The rule" onKeyDownCapture={onKeyDown}>
      <div className={styles['row']}>
        <h3>The rule {isChanged && rule !== undefined && <small>not searched yet</small>}</h3>
        <Menu
          label="Rules"
          items={rules.map(({ title }, index) => ({ id: `${index}`, title }))}
          onChoose={(id) => pick(rules[Number(id)])}
        >
          <Button variant="plain" size="small">
            Pick a rule <ChevronDown size={14} aria-hidden />
          </Button>
        </Menu>
      </div>
      <textarea
        className={styles['title']}
        aria-label="Title of the rule"
        spellCheck={false}
        value={shown.title}
        onChange={({ target }) => edit({ title: target.value })}
      />
      <div className={styles['editor']}>
        <Suspense>
          <CodeEditor
            label="Code of the rule"
            language="javascript"
            source={shown === rule ? shown.source.trimEnd() : shown.source}
            problem={undefined}
            onChange={(source) => edit({ source })}
          />
        </Suspense>
      </div>
      <div className={styles['row']}>
        <Button onPress={canStop ? stopSearch : search}>
          {canStop ? 'Stop' : isChanged ? 'Search now' : 'Search again'}
        </Button>
        <Button
          variant="plain"
          size="small"
          aria-expanded={isHelpOpen}
          onPress={() => setHelpOpen(!isHelpOpen)}
        >
          What a rule gets
        </Button>
      </div>
      {isHelpOpen && <RuleInputs />}
    </section>
  );
}
