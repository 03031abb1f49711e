/** A call of a function in the shared pane: its source as it ran, and what it did on each line. */
import type { FunctionDetail, Moment } from '@stormglass/contract';
import { Code, Lock } from 'lucide-react';
import { type ComponentProps, type ReactNode, useEffect, useMemo, useState } from 'react';
import { type CodeLine, CodePane } from '../../../base/step-picture/CodePane.tsx';
import type { LineAnnotation, State } from '../../../base/step-picture/Tags.tsx';
import { markOf } from '../scene.ts';
import type { CallView } from './call-view.ts';
import { operationText } from './operations.ts';
import type { highlight, Highlighted } from './highlight.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { blockLinesOf, type BlockRun, isBlockCall } from './block-lines.tsx';

/** A longer source stays plain, since parsing it would hold the page. */
const HIGHLIGHTED_LENGTH_MAX = 200_000;

type Source = Parameters<typeof highlight>[1] & Pick<FunctionDetail, 'source'>;

let loaded: { readonly highlight: typeof highlight } | undefined;

export function useLines(ran: Source | undefined): Highlighted {
  const [module, setModule] = useState(loaded);
  useEffect(() => {
    // Without it the text only lacks its colours.
    import('./highlight.ts').then(
      (whole) => setModule((loaded = whole)),
      () => undefined,
    );
  }, []);
  return useMemo(() => {
    const { source = '', language } = ran ?? {};
    // Each language counts lines in its own way.
    const breaks = language === 'python' ? /\r\n?/gu : /\r\n?|[\u2028\u2029]/gu;
    const text = source.replaceAll(breaks, '\n').trimEnd();
    if (module && ran && text.length <= HIGHLIGHTED_LENGTH_MAX) return module.highlight(text, ran);
    return { lines: text.split('\n').map((line) => [[line, '']]), entry: undefined };
  }, [module, ran]);
}

export function tagOf(operation: Moment, isNow: boolean, isCommitted: boolean): LineAnnotation {
  const mark = markOf(operation);
  return {
    text: operationText(operation, !isNow) ?? '',
    mark: mark === 'write' && !isCommitted ? 'uncommitted' : mark,
    title: operation.key,
  };
}

const states: Readonly<Record<CallView['status'], State>> = {
  waiting: { text: 'not started' },
  running: { text: 'running', tone: 'now' },
  returned: { text: 'returned' },
  failed: { text: 'failed', tone: 'bad' },
  committed: {
    text: (
      <>
        <Lock aria-hidden />
        committed
      </>
    ),
  },
};

interface CallPaneProps extends Omit<ComponentProps<typeof CodePane>, 'name' | 'lines'> {
  readonly call: CallView;
  readonly ran: Source | undefined;
  /** The event of the current step. */
  readonly head: Moment | undefined;
  /** The line of the access that the call waits to make. */
  readonly nextLine?: number | undefined;
  /** Stands in place of code that the node does not have. */
  readonly noCode?: string | undefined;
  /** If the call is a block's, the pane lists the sentences of its run, until the code is asked for. */
  readonly blocks?: (BlockRun & { readonly detail: ReactNode }) | undefined;
}

const UNKNOWN_LINE = [['The trace has no line for this.', 'comment']] as const;
const ENDED = [['The call has ended.', 'comment']] as const;

export function CallPane({ blocks, children, ...props }: CallPaneProps) {
  const [showsCode, setShowsCode] = useState(false);
  const { call, ran: _ran, head, nextLine, noCode: _noCode, state, ...pane } = props;
  if (blocks === undefined || !isBlockCall(blocks.program, call.node))
    return <SourcePane {...props}>{children}</SourcePane>;
  const toggle = (
    <Button
      size="small"
      variant="plain"
      aria-pressed={showsCode}
      onPress={() => setShowsCode(!showsCode)}
    >
      <Code size={14} aria-hidden /> Code
    </Button>
  );
  if (showsCode)
    return (
      <SourcePane {...props}>
        {toggle}
        {children}
      </SourcePane>
    );
  const current = { node: call.node, head, isNext: nextLine !== undefined };
  const lines = blockLinesOf(blocks, current, tagOf);
  return (
    <CodePane
      {...pane}
      name={blocks.name}
      detail={blocks.detail}
      state={state ?? (call.status === 'returned' ? undefined : states[call.status])}
      lines={lines}
      view={{ shown: lines.findIndex(({ place }) => place === 'here') + 1 }}
    >
      {toggle}
      {children}
    </CodePane>
  );
}

function SourcePane({ call, ran, head, nextLine, noCode, state, ...pane }: CallPaneProps) {
  const { node, status, byLine, last, hasLines } = call;
  const { lines, entry } = useLines(ran);
  const hasReturned = last?.record.kind === 'function.finished' && status !== 'failed';
  const endLine = hasLines ? entry?.[1] : undefined;
  const here = hasReturned ? endLine : call.line;
  const shown =
    (pane.isCurrent ? (here ?? nextLine) : (nextLine ?? here)) ??
    [...byLine.keys()].at(-1) ??
    call.firstLine ??
    entry?.[0] ??
    1;
  const tag = (operation: Moment) => tagOf(operation, operation === head, status === 'committed');
  const lineOf = (pieces: CodeLine['pieces'], at: number): CodeLine => {
    const number = at + 1;
    const operation = number === here ? last : byLine.get(number);
    const isAhead =
      status === 'running' &&
      number > Math.max(here ?? nextLine ?? Infinity, nextLine ?? 0) &&
      !operation;
    return {
      gutter: number,
      pieces,
      place: number === here ? 'here' : isAhead ? 'ahead' : undefined,
      annotation:
        number === nextLine && number !== here
          ? { text: 'next', tone: 'next' }
          : operation && tag(operation),
    };
  };
  const unplaced = last?.record.kind === 'function.finished' ? ENDED : UNKNOWN_LINE;
  return (
    <CodePane
      {...pane}
      name={node}
      state={state ?? states[status]}
      lines={ran === undefined ? (noCode ?? 'This node has no code to show.') : lines.map(lineOf)}
      view={{ shown, start: entry?.[0] }}
      lastLine={
        last && here === undefined ? { pieces: unplaced, annotation: tag(last) } : undefined
      }
    />
  );
}
