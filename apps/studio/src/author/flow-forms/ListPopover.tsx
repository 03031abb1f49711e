/** The popover of the block For each: where the list comes from, and which port gets its items. */
import type { DagNode } from '@stormglass/core';
import { useMemo, useState } from 'react';
import { useCallees } from '../../base/document/callee-store.ts';
import { performGesture, useDocument } from '../../base/document/document-store.ts';
import { shortExpression } from '../../base/text/conditions.ts';
import { Button } from '../../base/ui/Button.tsx';
import { refusalOf } from '../canvas/connection-rule.ts';
import { announce, stopInteraction } from '../canvas/interaction-store.ts';
import { listCommands } from '../canvas/lists.ts';
import { listsIn } from '../fields/fields.ts';
import { useKnownSubjects } from '../fields/use-known-result.ts';
import { outputProblem } from './expression-problem.ts';
import { ExpressionInput } from './ExpressionInput.tsx';
import { NodePopover } from './NodePopover.tsx';
import { PopoverFoot } from './PopoverFoot.tsx';
import { usePorts } from './use-ports.ts';
import styles from './Forms.module.css';

/** No node has this name. */
const INPUT = '';

interface PickProps {
  readonly label: string;
  readonly names: readonly string[];
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** A native list, since a press in a second popover would close the node's. */
function NameList({ label, names, value, onChange }: PickProps) {
  return (
    <label className={styles['fields']}>
      {label}
      <select
        className={styles['input']}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      >
        {names.map((name) => (
          <option key={name} value={name}>
            {name === INPUT ? 'the run’s input' : name}
          </option>
        ))}
      </select>
    </label>
  );
}

function ListForm({ node, ports }: { readonly node: DagNode; readonly ports: readonly string[] }) {
  const document = useDocument();
  const callees = useCallees();
  const [port, setPort] = useState(node.each ?? ports[0] ?? '');
  const [chosen, setChosen] = useState<string>();
  const [typed, setTyped] = useState<string>();
  const sources = useMemo(
    () =>
      document.nodes
        .map(({ id }) => id)
        .filter(
          (from) => refusalOf(document, callees, { from, to: node.id })?.backEdge === undefined,
        ),
    [document, callees, node.id],
  );
  const edge = document.edges.find(({ to, parameter }) => to === node.id && parameter === port);
  const from = chosen ?? edge?.from ?? INPUT;
  const lists = [
    ...new Set(
      useKnownSubjects(from).flatMap((known) => ('result' in known ? listsIn(known.result) : [])),
    ),
  ];
  const drawn = edge?.from === from ? edge.value : undefined;
  const text = typed ?? drawn ?? (lists.length > 1 ? 'result.' : (lists[0] ?? 'result'));
  const problem = from === INPUT ? undefined : outputProblem({ value: text }, 'value');
  function keep() {
    stopInteraction();
    const choice = { port, from: from === INPUT ? undefined : from, value: text.trim() };
    performGesture(`Run ${node.id} for each item`, ...listCommands(document, node, choice));
    announce(`${node.id} runs for each item, which it gets in ${port}.`);
  }
  function chooseSource(name: string | undefined) {
    setChosen(name);
    setTyped(undefined);
  }
  return (
    <>
      {ports.length > 1 && (
        <NameList
          label="Each item goes into"
          names={ports}
          value={port}
          onChange={(name) => {
            setPort(name);
            chooseSource(undefined);
          }}
        />
      )}
      <NameList
        label="The list comes from"
        names={[INPUT, ...sources]}
        value={from}
        onChange={chooseSource}
      />
      {from === INPUT ? (
        <p className={styles['quiet']}>
          The caller gives a list for <code>{port}</code>.
        </p>
      ) : (
        <ExpressionInput
          node={from}
          label="The list"
          example="result.items"
          text={text}
          problem={problem}
          onChange={setTyped}
          onSubmit={keep}
        />
      )}
      {lists.length > 1 && (
        <div className={styles['buttons']} role="group" aria-label="Known lists">
          {lists.map((path) => (
            <Button key={path} size="small" onPress={() => setTyped(path)}>
              <code className="ellipsis" title={path}>
                {shortExpression(path)}
              </code>
            </Button>
          ))}
        </div>
      )}
      <PopoverFoot action="Keep" isDisabled={problem !== undefined} onPress={keep} />
    </>
  );
}

export function ListPopover({ node }: { readonly node: DagNode }) {
  const ports = usePorts(node);
  return (
    <NodePopover node={node.id} label={`For each of ${node.id}`}>
      <h3 className={styles['heading']}>Run {node.id} for each item</h3>
      {node.repeat !== undefined ? (
        <p>A node that repeats cannot also go through a list. Put it into a sub-DAG.</p>
      ) : ports.length === 0 ? (
        <p>{node.id} has no parameter that could take an item.</p>
      ) : (
        <ListForm node={node} ports={ports} />
      )}
    </NodePopover>
  );
}
