/**
 * A schedule in words: what each client does, in order, and how the world differs from a calm one.
 */
import {
  FAULT_FREE_SCENARIO,
  type ClientStep,
  faultsOf,
  type InvokeStep,
  type Scenario,
  type SeededSchedule,
} from './scenario.ts';

/** The number of operations and faults. An invocation counts at least 1; waiting counts 0. */
export const lengthOf = ({ scenario }: SeededSchedule): number =>
  faultsOf(scenario).length +
  scenario.clients.flat().reduce((sum, step) => sum + lengthOfStep(step), 0);

function lengthOfStep(step: ClientStep): number {
  if (step.do === 'wait' || step.do === 'await-event' || step.do === 'heal') return 0;
  if (step.do !== 'invoke') return 1;
  return Math.max(
    1,
    plansOf(step).reduce((sum, { actions }) => sum + actions.length, 0),
  );
}

interface Plan {
  readonly node: string;
  readonly actions: readonly unknown[];
}

const plansOf = (step: InvokeStep): readonly Plan[] =>
  [...(step.arguments ?? [])].flatMap(([node, args]) =>
    [...args.values()].flatMap((argument) => {
      const value: unknown = 'value' in argument ? argument.value : undefined;
      return Array.isArray(value) && value.length > 0 ? [{ node, actions: value }] : [];
    }),
  );

/** Lines for the seed, the steps, the faults and the settings that are not calm. */
export function describeSchedule({ seed, scenario }: SeededSchedule): readonly string[] {
  return [
    `seed ${seed}`,
    ...scenario.clients.flatMap((steps, client) =>
      steps.flatMap((step, index) => describeStep(index === 0 ? `client ${client}` : '', step)),
    ),
    ...faultsOf(scenario).map(({ id, ...fault }) => `${id}: ${JSON.stringify(fault)}`),
    ...describeSettings(scenario),
  ];
}

const MARGIN = 10;

function describeStep(who: string, step: ClientStep): readonly string[] {
  const [first = '', ...others] = stepLines(step);
  return [who.padEnd(MARGIN) + first, ...others.map((line) => ' '.repeat(MARGIN + 2) + line)];
}

function stepLines(step: ClientStep): readonly string[] {
  switch (step.do) {
    case 'invoke': {
      const session = step.continuesSession === true ? ', in the session before' : '';
      return [
        `calls ${step.dag} as ${step.invocation} at ${step.level}${session}`,
        ...placesOf(step),
        ...plansOf(step).map(
          ({ node, actions }) => `${node}: ${actions.map(describeAction).join(', ')}`,
        ),
      ];
    }
    case 'put':
      return [`puts ${step.key} = ${JSON.stringify(step.value)}`];
    case 'replicate':
      return [`asks for ${step.count ?? 'no'} replicas of ${step.key}`];
    case 'race':
      return [`puts ${step.values.length} values to ${step.key}, all with its tag`];
    case 'get':
    case 'delete':
      return [`${step.do}s ${step.key}`];
    case 'watch-key':
      return [`watches ${step.key} for ${step.durationMs} ms`];
    case 'scan':
      return [`scans all keys, ${step.limit} a page`];
    case 'wait':
      return [`waits ${step.isFromStart === true ? 'until ' : ''}${step.durationMs} ms`];
    case 'await-event':
      return [`waits for ${step.kind}${step.node === undefined ? '' : ` of ${step.node}`}`];
    default: {
      const { do: what, ...rest } = step;
      return [`${what} ${JSON.stringify(rest)}`];
    }
  }
}

const placesOf = (step: InvokeStep): readonly string[] => {
  const places = [...(step.arguments ?? [])].flatMap(([node, args]) =>
    [...args.values()].flatMap((argument) =>
      'ref' in argument ? [`${node} gets ${argument.ref}`] : [],
    ),
  );
  return places.length === 0 ? [] : [places.join(', ')];
};

/** `{ put: 'a', value: 1 }` as `put a 1`. */
const describeAction = (action: unknown): string =>
  typeof action === 'object' && action !== null
    ? Object.entries(action)
        .map(([name, args], index) =>
          index === 0 || name === 'ttlMs' ? `${name} ${String(args)}` : String(args),
        )
        .join(' ')
    : JSON.stringify(action);

/** Each setting that is not the calm one. */
function describeSettings(scenario: Scenario): readonly string[] {
  const { network, diskUs, functionStartUs, crashDetectionUs, pace, workers } = scenario;
  const calm = FAULT_FREE_SCENARIO;
  const args = {
    ...network,
    diskUs,
    functionStartUs,
    crashDetectionUs,
    pace,
    writesPerPartMax: scenario.writesPerPartMax,
    deltaSizes: scenario.deltaSizes,
    answerBudgets: scenario.answerBudgets,
    hotKeyWrites: scenario.hotKeyWrites,
    space: scenario.space,
    budgets: scenario.budgets,
    sharesMachine: scenario.sharesMachine,
    hasServices: scenario.hasServices,
    upgradeEndsAtMs: scenario.upgradeEndsAtMs,
    machines: scenario.machines && { ...scenario.machines, faults: undefined, homes: undefined },
    storages: scenario.machines && scenario.storages,
  };
  const usual = new Map<string, unknown>(
    Object.entries({
      ...calm.network,
      diskUs: calm.diskUs,
      functionStartUs: calm.functionStartUs,
      crashDetectionUs: calm.crashDetectionUs,
      pace: calm.pace,
    }),
  );
  return [
    ...Object.entries(args).flatMap(([name, value]) =>
      JSON.stringify(value) === JSON.stringify(usual.get(name))
        ? []
        : [`${name}: ${JSON.stringify(value)}`],
    ),
    ...workers.flatMap(({ id, clock }) =>
      clock.skewMs === 0 && clock.driftPpm === 0
        ? []
        : [`clock of ${id}: ${JSON.stringify(clock)}`],
    ),
  ];
}
