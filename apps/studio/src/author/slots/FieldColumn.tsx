/** The fields that a card may use, with the example's values. Each is dragged into a slot, or clicked. */
import { type CSSProperties, type KeyboardEvent, type ReactNode, useEffect, useState } from 'react';
import { RUN_NAMES } from '../../base/blocks/form-words.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import { type Chip, chipId, isFieldChip, originOf } from '../../base/document/form-values.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import { Button } from '../../base/ui/Button.tsx';
import { behind, whereOf } from '../canvas/destination.ts';
import { showNote } from '../canvas/interaction-store.ts';
import { nextPlace, roomCommands } from '../canvas/placement.ts';
import { sceneNow } from '../canvas/scene-store.ts';
import { sceneAfter } from '../canvas/scene.ts';
import { APPROVAL } from '../library/blocks.ts';
import { edit } from '../edits/actions.ts';
import { addCommands } from '../drawing/card-edits.ts';
import { useDrawing } from '../drawing/use-drawing.ts';
import { usePreview } from '../example/example-store.ts';
import type { Field, FieldGroup } from '../example/fields.ts';
import { UNKNOWN } from '../../base/blocks/preview.ts';
import { stayingOf } from '../example/shown-item.ts';
import { hostOf } from '../library/request-hosts.ts';
import { AddButton } from '../panel-parts/parts.tsx';
import { useDrawnTriggers } from '../triggers/use-drawn-triggers.ts';
import { putClickedField } from './target-slot.ts';
import { useCardFields, zoneStore } from './card-fields.ts';
import { ChipView } from './ChipView.tsx';
import { dragField } from '../example/field-drag.ts';
import { shortText } from './field-texts.ts';
import { NewSecret, secretNameFor } from './NewSecret.tsx';
import { useSecrets } from './use-secrets.ts';
import styles from './Chips.module.css';

const SHOWN_MAX = 12;

function put(chip: Chip): void {
  if (!putClickedField(chip)) showNote('Click the place for this field first, or drag it there.');
}

interface EntryProps {
  readonly card: string;
  readonly chip: Chip;
  readonly name?: string;
  readonly text: string;
  readonly depth?: number;
  /** Why it cannot be used. */
  readonly refusal?: string | undefined;
  readonly isFirst: boolean;
}

function Entry({ card, chip, name, text, depth = 0, refusal, isFirst }: EntryProps) {
  const style: CSSProperties & Record<string, unknown> = { '--depth': depth };
  const about = useCardFields(card).about(chip);
  return (
    <button
      type="button"
      tabIndex={isFirst ? 0 : -1}
      className={styles['field']}
      style={style}
      data-field={about.name}
      aria-disabled={refusal !== undefined}
      {...(refusal === undefined && dragField(chip))}
      onClick={() => (refusal === undefined ? put(chip) : showNote(refusal))}
    >
      <ChipView card={card} chip={chip} name={name} isListed />{' '}
      <code className="ellipsis" title={text} data-value>
        {text}
      </code>
    </button>
  );
}

interface GroupProps {
  readonly title: string;
  readonly note?: string | undefined;
  readonly action?: ReactNode;
  readonly isGrey?: boolean;
  readonly children: ReactNode;
}

const Group = ({ title, note, action, isGrey = false, children }: GroupProps) => (
  <div role="group" aria-label={title} className={styles['group']} data-grey={isGrey}>
    <header>
      <h3>{title}</h3>
      {note !== undefined && <span>{note}</span>}
      {action}
    </header>
    {children}
  </div>
);

/** The wait follows the block, which gets its link. */
function linkToNewWait(backend: Backend, { id, box }: Card): void {
  const scene = sceneNow(backend);
  const where = whereOf(scene, APPROVAL, behind(scene, APPROVAL, box ?? id));
  let wait = '';
  // Unlike `addAt`, it leaves the block selected, so that its slot still takes the link.
  const refusal = edit(backend, 'Add a wait', (sketch) => {
    const added = addCommands(sketch, APPROVAL, where, nextPlace(scene), String);
    if (typeof added === 'string') return added;
    wait = added.id;
    const after = sceneAfter(scene, sketch.after(added.commands));
    return [...added.commands, ...roomCommands(scene, after, wait, undefined)];
  });
  if (refusal === undefined) put({ $link: wait });
  else showNote(refusal);
}

/** For a source whose fields the example does not have. */
function Advice({ source, name }: { readonly source: Card | undefined; readonly name: string }) {
  if (source?.kind === 'request')
    return (
      <Button variant="link" size="small" onPress={() => selectNode(source.id)}>
        Open it to get its fields
      </Button>
    );
  const isCode = source?.kind === 'function' || source?.kind === 'dag';
  return (
    <p className={styles['advice']}>
      {source?.kind === 'get' ? (
        <>
          The key is not there yet. To use a field of it, type <code>{`{${name}.}`}</code> with the
          field’s name after the dot.
        </>
      ) : (
        `${isCode ? 'A run shows' : 'The example lacks'} its fields.`
      )}
    </p>
  );
}

function Fields({ card, group }: { readonly card: Card; readonly group: FieldGroup }) {
  const backend = useBackend();
  const { source, title, note, isUsable, fields } = group;
  const [isAll, setAll] = useState(false);
  const [drawing, { items, shown = 0 } = {}] = [
    useDrawing(),
    usePreview().cards.get(card.box ?? card.id),
  ];
  const count = stayingOf(items).length;
  const max = !isUsable ? 1 : source === 'headers' ? 4 : SHOWN_MAX;
  const listed = isAll || (isUsable && fields.length <= max + 1) ? fields : fields.slice(0, max);
  function nameOf({ chip, depth, name }: Field): string {
    // The zone would leave no room for the value, so the group's note names it.
    if ('$run' in chip) return RUN_NAMES[chip.$run];
    return isFieldChip(chip) && (depth > 1 || source === 'headers')
      ? (originOf(chip).names.at(-1) ?? name)
      : name;
  }
  function textOf({ chip, value }: Field): string {
    if ('$link' in chip) return `to ${chip.$link}`;
    return chipId(chip) === chipId({ $run: 'key' }) ? '' : shortText(value);
  }
  const canLink =
    source === 'run' &&
    ['request', 'put', 'make'].includes(card.kind) &&
    fields.every(({ chip }) => !('$link' in chip));
  const isUnknown =
    isUsable &&
    fields.length === 1 &&
    fields[0]?.depth === 0 &&
    (drawing.cardById.get(source)?.kind === 'get'
      ? (fields[0].value ?? null) === null
      : fields[0].value === UNKNOWN);
  return (
    <Group
      title={title}
      note={source === 'item' && count > 0 ? `${Math.min(shown + 1, count)} of ${count}` : note}
      isGrey={!isUsable}
    >
      {listed.map((field, at) => (
        <Entry
          key={chipId(field.chip)}
          card={card.id}
          chip={field.chip}
          name={nameOf(field)}
          text={textOf(field)}
          depth={Math.max(0, field.depth - 1)}
          refusal={
            isUsable
              ? undefined
              : (group.refusal ?? `${title} does not come before ${card.id}. Draw a line first.`)
          }
          isFirst={at === 0 && isUsable}
        />
      ))}
      {isUsable && listed.length < fields.length && (
        <Button variant="link" size="small" onPress={() => setAll(true)}>
          {fields.length - listed.length} more
        </Button>
      )}
      {isUnknown && <Advice name={fields[0]?.name ?? ''} source={drawing.cardById.get(source)} />}
      {canLink && (
        <AddButton onPress={() => linkToNewWait(backend, card)}>Link to a new wait</AddButton>
      )}
    </Group>
  );
}

function Secrets({ card, host }: { readonly card: string; readonly host: string | undefined }) {
  const names = (useSecrets() ?? []).map(({ name }) => name);
  const [isAdding, setAdding] = useState(false);
  const add = (
    <AddButton aria-label="New secret" onPress={() => setAdding(true)}>
      New
    </AddButton>
  );
  return (
    <Group title="Secrets" action={add}>
      {names.map((name, at) => (
        <Entry key={name} card={card} chip={{ $secret: name }} text="••••" isFirst={at === 0} />
      ))}
      {isAdding && (
        <NewSecret
          name={secretNameFor(host, names)}
          host={host}
          onStored={(name) => put({ $secret: name })}
          onClose={() => setAdding(false)}
        />
      )}
    </Group>
  );
}

function walk(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const entries = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-field]')];
  const at = entries.findIndex((entry) => entry === event.target);
  if (step === undefined || at === -1) return;
  event.preventDefault();
  entries[at + step]?.focus();
}

export function FieldColumn({ card: id }: { readonly card: string }) {
  const [card, { groups }] = [useDrawing().cardById.get(id), useCardFields(id)];
  const [zone] = useDrawnTriggers().drawn.flatMap(({ trigger: { schedule }, state }) =>
    state !== 'deleted' && schedule !== undefined && 'cron' in schedule ? [schedule.timezone] : [],
  );
  useEffect(() => zoneStore.setState({ zone }), [zone]);
  if (card === undefined) return null;
  const listed = (isUsable: boolean) =>
    groups()
      .filter((group) => group.isUsable === isUsable)
      .map((group) => <Fields key={group.source} card={card} group={group} />);
  return (
    <div role="group" aria-label="Fields" data-testid="field-column" onKeyDown={walk}>
      {listed(true)}
      {card.form?.block === 'request' && <Secrets card={id} host={hostOf(card.form.url)} />}
      <p className={styles['advice']}>
        {card.kind === 'each' ? (
          'Each block inside has the item’s fields too.'
        ) : (
          <>
            Drag a field, or type <code>{'{'}</code>.
          </>
        )}
      </p>
      {listed(false)}
    </div>
  );
}
