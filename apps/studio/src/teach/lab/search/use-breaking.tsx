/** *Try to break it* on the Lab's screen: its buttons, its line below the headline, and its panel. */
import type { Experiment } from '@stormglass/contract/lab';
import { Search, Square, TriangleAlert } from 'lucide-react';
import { useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../base/ui/Button.tsx';
import { changeView, labStore } from '../lab-store.ts';
import { useSpace } from '../open/use-space.ts';
import {
  type Find,
  findsOf,
  isAtStart,
  openFind,
  searchStore,
  startSearch,
  stopSearch,
  takeRequestedSearch,
} from './lab-search.ts';
import { RuleEditor } from './RuleEditor.tsx';
import { RuleMenu } from './RuleMenu.tsx';
import { searchHeadline, warningsOf } from './search-words.ts';
import { SearchPanel } from './SearchPanel.tsx';
import styles from '../Lab.module.css';

/** @param onOpened called when a find has become the current order */
export function useBreaking(experiment: Experiment, onOpened: () => void) {
  const { search } = useStore(searchStore);
  const space = useSpace();
  const [wantsAgreement, setAgreement] = useState(false);
  const [isWriting, setWriting] = useState(false);
  const isAgreement = wantsAgreement && experiment.view.mode === 'compare';
  const start = (byLevels = false) => {
    const kind = byLevels ? 'levels' : labStore.getState().open?.experiment.rule ? 'rule' : 'races';
    void startSearch(kind, { space, onOpened });
  };
  const serveRequest = useEffectEvent(() => {
    const mode = takeRequestedSearch();
    if (mode === 'search' && experiment.rule === undefined) setWriting(true);
    else if (mode !== undefined)
      void startSearch(mode === 'races' ? mode : 'rule', { space, onOpened });
  });
  // oxlint-disable-next-line react/set-state-in-effect -- the request comes from outside React
  useEffect(() => serveRequest(), [experiment.view.mode]);

  const finds = findsOf(search);
  const shownId = search?.opened.get(experiment.schedule);
  const find =
    finds.find(({ id }) => id === shownId) ??
    finds.find((found) => found.experiment.level === search?.experiment.level);
  const isSearching = search?.status === 'searching';
  const [warning] = search ? warningsOf(search) : [];
  const unfound =
    isSearching && search.levels[search.experiment.level]?.status !== 'complete'
      ? 'What the search tries'
      : 'No order found';
  return {
    search,
    isSearching,
    /** The search has the headline until it has opened a find, or the user continues. */
    headline:
      search && shownId === undefined && isAtStart(search, experiment)
        ? searchHeadline(search)
        : undefined,
    link:
      search &&
      (shownId === undefined
        ? find
          ? 'The search found another order.'
          : unfound
        : 'The search found this order.'),
    warning: warning !== undefined && (
      <span
        className={styles['warning']}
        role={search?.problem === undefined ? undefined : 'alert'}
      >
        <TriangleAlert size={14} aria-hidden />
        <span className="ellipsis" title={warning}>
          {warning}
        </span>
      </span>
    ),
    panel: search && <SearchPanel search={search} find={find} onSearch={() => start()} />,
    open: (chosen: Find) => void openFind(chosen).then((isOpen) => isOpen && onOpened()),
    buttons: (
      <div className={styles['breaking']}>
        <RuleMenu
          experiment={experiment}
          isAgreement={isAgreement}
          onAgreement={(isChosen) => {
            setAgreement(isChosen);
            if (isChosen && experiment.view.mode !== 'compare') changeView({ mode: 'compare' });
          }}
          onWrite={() => setWriting(true)}
        />
        <Button
          variant={isSearching ? 'outline' : 'primary'}
          size="large"
          preventFocusOnPress
          onPress={() => (isSearching ? stopSearch() : start(isAgreement))}
        >
          {isSearching ? (
            <Square size={13} fill="currentColor" aria-hidden />
          ) : (
            <Search size={16} aria-hidden />
          )}
          {isSearching ? 'Stop' : 'Try to break it'}
        </Button>
        {isWriting && (
          <RuleEditor
            rule={experiment.rule}
            onSearch={() => start()}
            onClose={() => setWriting(false)}
          />
        )}
      </div>
    ),
  };
}
