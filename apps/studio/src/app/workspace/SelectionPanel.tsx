/** The panel of the selected card. Loaded when a card is first approached. */
import { type KeyboardEvent, useEffect, useState } from 'react';
import { BlockPanel } from '../../author/block-panels/BlockPanel.tsx';
import { focusNode } from '../../author/canvas/focus-node.ts';
import { stopInteraction, useInteraction } from '../../author/canvas/interaction-store.ts';
import { useStripView } from '../../author/canvas/use-strip-view.ts';
import { settleNames } from '../../author/edits/actions.ts';
import { useSketch } from '../../author/drawing/use-drawing.ts';
import { BlockSource } from '../../author/panel/BlockSource.tsx';
import { CardHead } from '../../author/panel/CardHead.tsx';
import { FunctionPanel } from '../../author/panel/FunctionPanel.tsx';
import { JoinRow } from '../../author/panel/JoinRow.tsx';
import { AroundBody } from '../../author/panel-parts/parts.tsx';
import { RepeatOffer } from '../../author/panel/RepeatOffer.tsx';
import { StartPanel } from '../../author/panel/start/StartPanel.tsx';
import { useAskedRow } from '../../author/panel-parts/use-asked-row.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRun } from '../../base/backend/run-store.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import { hasEndedAtFilter } from '../../base/blocks/item-runs.ts';
import { sentenceOf } from '../../base/blocks/sentence.ts';
import { nodeIn } from '../../base/document/outputs.ts';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { useShownNode } from '../../base/run/marks/use-shown-node.ts';
import { openWaitsOf } from '../../base/run/waits/open-waits.ts';
import { OpenWaits } from '../../base/run/waits/OpenWaits.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { ItRan } from '../../inspect/inspector/ItRan.tsx';
import { RanTwice } from '../../inspect/inspector/RanTwice.tsx';
import { mergingNodeOf, useMergedRuns } from '../../base/dag-picture/merged-runs-store.ts';
import { DrawnTextContext, useDrawnTextOf } from '../../base/blocks/drawn-names.ts';
import { Grip } from './Grip.tsx';
import { PHONE_WIDTH, useWindowWidth } from './use-window-width.ts';
import panel from '../../author/panel/Panel.module.css';

function RunAloneKey() {
  useCommandKeys({ 'run-alone': () => openWorkbench('run') });
  return null;
}

/** On a phone the panel leaves only a strip of the canvas. */
function Strip({ id }: { readonly id: string }) {
  useStripView(id);
  return null;
}

function CardPanel({ card }: { readonly card: Card }) {
  const sketch = useSketch();
  const { program, document } = sketch;
  const [isCodeShown, setCodeShown] = useState(false);
  const { id, node, kind, form } = card;
  useAskedRow('code', () => setCodeShown(true));
  const box = kind === 'each' ? card : sketch.card(card.box);
  const showsFilter = hasEndedAtFilter(useShownNode(card.entry).run);
  const shownNode = (showsFilter && nodeIn(document, card.entry)) || node;
  const { run } = useShownNode(shownNode.id);
  const isWaiting = useRun((state) => openWaitsOf(state, run?.node ?? node.id).length > 0);
  const interaction = useInteraction((state) => state.interaction);
  const backEdge = interaction.kind === 'repeating' ? interaction.backEdge : undefined;
  const top = (
    <>
      {isWaiting && kind !== 'wait' && <OpenWaits node={run?.node ?? node.id} />}
      {backEdge?.from === id && <RepeatOffer backEdge={backEdge} />}
      <JoinRow card={card} />
    </>
  );
  const hasRun = run !== undefined && run.status !== 'waiting' && !isWaiting;
  const drawn = useDrawnTextOf(
    program,
    useRun(({ records }) => records),
  );
  const merged = useMergedRuns();
  const twice = merged && kind === 'merge' && mergingNodeOf(merged) === id && (
    <RanTwice merged={merged} />
  );
  const ran = hasRun && (
    <DrawnTextContext value={drawn}>
      <ItRan
        node={shownNode.id}
        box={box}
        edges={document.edges}
        sentence={kind === 'wait' ? undefined : sentenceOf(shownNode, program, run.arguments)}
      />
    </DrawnTextContext>
  );
  return (
    <>
      <CardHead
        card={card}
        isCodeShown={isCodeShown}
        onToggleCode={() => setCodeShown(!isCodeShown)}
      />
      {kind === 'function' && <RunAloneKey />}
      {isCodeShown ? (
        <BlockSource card={card} />
      ) : (
        <AroundBody value={{ top, ran: twice || ran }}>
          {form === undefined && kind !== 'wait' ? (
            <FunctionPanel card={card} />
          ) : (
            <BlockPanel card={card} />
          )}
        </AroundBody>
      )}
    </>
  );
}

interface SelectionPanelProps {
  /** A card, or the start. */
  readonly id: string;
  /** In CSS pixels. */
  readonly width: number;
  /** Without a width, the panel gets its usual one. */
  readonly onResize: (width: number | undefined) => void;
}

/** Esc leads back to the card, unless a list or a menu of the panel has taken it. */
function leave({ key, target, currentTarget, defaultPrevented, nativeEvent }: KeyboardEvent): void {
  const isHere = target instanceof Node && currentTarget.contains(target);
  const { selectedNode } = selectionStore.getState();
  if (key !== 'Escape' || defaultPrevented || !isHere || selectedNode === undefined) return;
  // The canvas would take the same key for a second step back.
  nativeEvent.preventDefault();
  stopInteraction();
  selectNode(selectedNode);
  focusNode(selectedNode);
}

export function SelectionPanel({ id, width, onResize }: SelectionPanelProps) {
  const backend = useBackend();
  const card = useSketch().card(id);
  const isPhone = useWindowWidth() < PHONE_WIDTH;
  // A new block is named after its form once the panel has left it.
  useEffect(() => () => void setTimeout(() => settleNames(backend)), [backend, id]);
  return (
    <>
      <section
        className={panel['panel']}
        aria-label="Panel"
        data-testid="panel"
        data-region
        onKeyDown={leave}
      >
        {card === undefined ? <StartPanel /> : <CardPanel key={id} card={card} />}
      </section>
      {isPhone ? (
        <Strip key={id} id={id} />
      ) : (
        <Grip label="Width of the panel" edge="left" size={width} onResize={onResize} />
      )}
    </>
  );
}
