/** The form for the nodes and edges of an experiment's DAGs. */
import type { Experiment, LabDag } from '@stormglass/contract/lab';
import { calleeOf } from '@stormglass/core';
import { Button } from '../../../base/ui/Button.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { Select } from '../../../base/ui/Select.tsx';
import { RemoveButton } from './EntryRows.tsx';
import { replaceDag } from './renames.ts';
import { type PartProps, usePart } from './use-part.ts';
import styles from './Setup.module.css';

/** Each row has selects over all nodes, so the form grows with the square of the graph. */
const NODES_MAX = 50;

interface DagForm {
  /** Its nodes keep their first ids, by which edges name them while they are renamed. */
  readonly dag: LabDag;
  readonly names: ReadonlyMap<string, string>;
}

function withForm(experiment: Experiment, { dag, names }: DagForm): Experiment {
  const nameOf = (id: string) => names.get(id) ?? id;
  const nodes = dag.nodes.map((node) => ({ ...node, id: nameOf(node.id) }));
  const edges = dag.edges.map((edge) => ({
    ...edge,
    from: nameOf(edge.from),
    to: nameOf(edge.to),
  }));
  const remaining = new Map(dag.nodes.map(({ id }) => [id, nameOf(id)]));
  return replaceDag(experiment, { ...dag, nodes, edges }, remaining);
}

interface DagFieldsProps {
  readonly form: DagForm;
  readonly functions: readonly string[];
  readonly onChange: (form: DagForm) => void;
}

function DagFields({ form: { dag, names }, functions, onChange }: DagFieldsProps) {
  const { nodes, edges } = dag;
  const change = (fields: Partial<LabDag>) => onChange({ dag: { ...dag, ...fields }, names });
  const nodeChoices = nodes.map(({ id }) => ({ id, label: names.get(id) ?? id }));
  const [first = '', last = ''] = [nodes[0]?.id, nodes.at(-1)?.id];
  const addNode = () => {
    // No node can have this id, so the new one inherits nothing from one that was removed.
    const id = `new ${names.size}`;
    onChange({
      dag: { ...dag, nodes: [...nodes, { id, function: functions[0] ?? '' }], layout: undefined },
      names: new Map(names).set(id, `node${names.size + 1}`),
    });
  };
  return (
    <>
      {nodes.map((node, at) => (
        <div key={node.id} role="group" aria-label={`node ${at + 1}`} className={styles['entry']}>
          <Field
            label="Node"
            isMono
            value={names.get(node.id) ?? ''}
            onChange={(name) => onChange({ dag, names: new Map(names).set(node.id, name) })}
          />
          <Select
            label="Function"
            choices={functions.map((id) => ({ id, label: id }))}
            value={calleeOf(node)}
            onChange={(name) =>
              change({
                nodes: nodes.with(at, { ...node, dag: undefined, wait: undefined, function: name }),
              })
            }
          />
          <RemoveButton
            what={`node ${at + 1}`}
            onPress={() =>
              change({
                nodes: nodes.toSpliced(at, 1),
                edges: edges.filter(({ from, to }) => from !== node.id && to !== node.id),
              })
            }
          />
        </div>
      ))}
      {[...edges.entries()].map(([at, edge]) => {
        const set = (field: keyof typeof edge) => (value: string) =>
          change({ edges: edges.with(at, { ...edge, [field]: value }) });
        return (
          <div key={at} role="group" aria-label={`edge ${at + 1}`} className={styles['edge']}>
            <Select
              label="Edge from"
              choices={nodeChoices}
              value={edge.from}
              onChange={set('from')}
            />
            <Select label="To" choices={nodeChoices} value={edge.to} onChange={set('to')} />
            <Field
              label="Parameter"
              isMono
              value={edge.parameter ?? ''}
              onChange={set('parameter')}
            />
            <RemoveButton
              what={`edge ${at + 1}`}
              onPress={() => change({ edges: edges.toSpliced(at, 1) })}
            />
          </div>
        );
      })}
      <div className={styles['buttons']}>
        <Button size="small" onPress={addNode}>
          Add a node
        </Button>
        <Button
          size="small"
          isDisabled={nodes.length < 2}
          onPress={() => change({ edges: [...edges, { from: first, to: last, parameter: '' }] })}
        >
          Add an edge
        </Button>
      </div>
    </>
  );
}

export function GraphPart({ experiment, onChange }: PartProps) {
  const dags = [experiment.dag, ...experiment.dags];
  const [{ forms }, edit] = usePart(
    () => ({
      forms: dags.map((dag): DagForm => ({
        dag,
        names: new Map(dag.nodes.map(({ id }) => [id, id])),
      })),
    }),
    (edited) => edited.forms.reduce(withForm, experiment),
    onChange,
  );
  return forms.map((form, at) => (
    <section key={form.dag.name} aria-label={`DAG ${form.dag.name}`}>
      <h3>DAG {form.dag.name}</h3>
      {(dags[at]?.nodes.length ?? 0) > NODES_MAX ? (
        <p>It has more than {NODES_MAX} nodes. Change it in Edit, or under JSON.</p>
      ) : (
        <DagFields
          form={form}
          functions={experiment.functions.map(({ name }) => name)}
          onChange={(changed) => edit({ forms: forms.with(at, changed) })}
        />
      )}
    </section>
  ));
}
