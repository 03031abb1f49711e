/**
 * Small programs of reads and writes, as experiments for the Lab. Each node returns the list of what it read.
 */
import { experiment, type Experiment, MAIN_RUN } from '@stormglass/contract/lab';
import { type ConsistencyLevel, must } from '@stormglass/core';

export interface SmallAccess {
  /** `all` reads the siblings, and `add` merges into a counter. */
  readonly operation: 'get' | 'all' | 'put' | 'add' | 'delete' | 'flush';
  readonly key: string;
  readonly value: number;
}

export interface SmallRun {
  readonly nodes: readonly (readonly SmallAccess[])[];
  /** Whether the nodes run side by side. Otherwise they are a chain. */
  readonly isParallel: boolean;
}

export type SmallProgram = readonly SmallRun[];

const OPERATIONS = ['get', 'all', 'put', 'add', 'delete', 'flush'] as const;

/** The registers, which start at 0. Any other key starts absent. */
export const REGISTERS = ['x', 'y'];

function parseAccess(text: string): SmallAccess {
  const [name, key = '', value = '0'] = text.trim().split(' ');
  const operation = OPERATIONS.find((known) => known === name);
  return { operation: must(operation, text), key, value: Number(value) };
}

/** @param runs such as `get x, put y 1 > get x` for a chain, or `get x | get y` for two branches */
export const parseProgram = (runs: readonly string[]): SmallProgram =>
  runs.map((text) => ({
    nodes: text.split(/[>|]/u).map((node) => node.split(',').map(parseAccess)),
    isParallel: text.includes('|'),
  }));

export const runName = (index: number): string => (index === 0 ? MAIN_RUN : `run${index}`);

/** Functions have the names of their nodes. All but the first of a chain have the parameter `after`. */
export function dagOfRun({ nodes, isParallel }: SmallRun, index: number) {
  const ids = nodes.map((_, at) => `r${index}n${at}`);
  return {
    name: runName(index),
    nodes: ids.map((id) => ({ id, function: id })),
    edges: ids
      .slice(isParallel ? ids.length : 1)
      .map((to, at) => ({ from: `r${index}n${at}`, to, parameter: 'after' })),
  };
}

const statementOf = ({ operation, key, value }: SmallAccess): string =>
  ({
    get: `seen.push((await cloud.get('${key}')) ?? null);`,
    all: `seen.push((await cloud.siblings('${key}')).toSorted((a, b) => a - b));`,
    put: `await cloud.put('${key}', ${value});`,
    add: `await cloud.merge('${key}', cloud.lattice.counter(${value}));`,
    delete: `await cloud.delete('${key}');`,
    flush: 'await cloud.flush();',
  })[operation];

export function experimentOfProgram(program: SmallProgram, level: ConsistencyLevel): Experiment {
  const [dag, ...dags] = program.map(dagOfRun);
  const functions = program.flatMap(({ nodes }, index) =>
    nodes.map((accesses, at) => ({
      name: `r${index}n${at}`,
      source: `export default async (after = 0, cloud) => {
        const seen = [];
        ${accesses.map(statementOf).join(' ')}
        return seen;
      }`,
    })),
  );
  return experiment.parse({
    stormglass: 1,
    dag,
    dags,
    functions,
    level,
    runs: dags.map(({ name }) => ({ name, dag: name })),
    data: REGISTERS.map((key) => ({ key, value: 0 })),
  });
}
