/** The triggers of a DAG, of a function or of the whole space: their list, and the chosen one. */
import { Plus } from 'lucide-react';
import { useRef, useState } from 'react';
import type { Subject } from '../../base/address/addresses.ts';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Menu } from '../../base/ui/Menu.tsx';
import { newForm } from './trigger-form.ts';
import { targetText } from './trigger-texts.ts';
import { type TriggerDraft, TriggerEditor } from './TriggerEditor.tsx';
import { TRIGGER_KINDS } from './TriggerIcon.tsx';
import { TriggerList } from './TriggerList.tsx';
import { useTriggers } from './use-triggers.ts';
import styles from './Triggers.module.css';

/** The key of a new trigger's draft. No trigger has this name. */
const NEW = '';

interface TriggersPanelProps {
  readonly subject: Subject | undefined;
}

/** Each trigger keeps its unsaved changes while another is chosen. */
function useDrafts() {
  const [drafts, setDrafts] = useState<ReadonlyMap<string, TriggerDraft>>(new Map());
  const setDraft = (name: string, draft: TriggerDraft | undefined) =>
    setDrafts((before) => {
      const next = new Map(before);
      if (draft === undefined) next.delete(name);
      return draft === undefined ? next : next.set(name, draft);
    });
  return { drafts, setDraft };
}

export function TriggersPanel({ subject }: TriggersPanelProps) {
  const backend = useBackend();
  const mayChange = useMayChange();
  const { all = [], shown, chosen, problem } = useTriggers(subject);
  const { drafts, setDraft } = useDrafts();
  const body = useRef<HTMLDivElement>(null);
  const saved = drafts.has(NEW) ? undefined : chosen;
  const name = saved?.name ?? NEW;
  const title = subject === undefined ? 'Triggers' : `Triggers of ${targetText(subject)}`;
  function choose(trigger: string) {
    setDraft(NEW, undefined);
    changeQuery({ trigger });
  }
  return (
    <div className={styles['panel']} data-testid="triggers">
      <div className={styles['head']}>
        <h2 title={title}>{title}</h2>
        {mayChange && (
          <Menu
            label="New trigger"
            items={TRIGGER_KINDS}
            onChoose={(kind) => {
              const form = newForm(
                kind,
                subject,
                all.map((one) => one.name),
                nowOf(backend),
              );
              setDraft(NEW, { form, base: undefined });
            }}
          >
            <Button size="small" aria-label="New trigger">
              <Plus size={14} aria-hidden />
              Trigger
            </Button>
          </Menu>
        )}
      </div>
      <RetryNotice problem={problem} />
      <div ref={body} className={styles['body']}>
        {shown !== undefined && shown.length > 0 && (
          <TriggerList
            triggers={shown}
            chosen={name}
            showsTargets={subject === undefined}
            onChoose={choose}
          />
        )}
        {shown?.length === 0 && !drafts.has(NEW) && (
          <p className={styles['empty']}>
            No trigger yet. An HTTP endpoint gives {subject?.name ?? 'a DAG or a function'} a URL of
            its own, a schedule runs it at set times, and a key trigger when a key changes.
          </p>
        )}
        {(saved !== undefined || drafts.has(NEW)) && (
          <TriggerEditor
            key={name}
            saved={saved}
            draft={drafts.get(name)}
            choosesTarget={subject === undefined}
            onDraft={(draft) => setDraft(name, draft)}
            onSaved={(trigger) => {
              setDraft(name, undefined);
              choose(trigger);
              // The button that had the focus is gone or disabled now.
              requestAnimationFrame(() =>
                body.current?.querySelector<HTMLElement>('[aria-current=true]')?.focus(),
              );
            }}
          />
        )}
      </div>
    </div>
  );
}
