/**
 * Splits a scenario into removable parts: client steps, items of list arguments, session continuations,
 * faults, and settings that differ from the calm scenario. A part's name is unaffected by other
 * removals.
 */
import {
  FAULT_FREE_SCENARIO,
  type ClientStep,
  faultsOf,
  type InvokeStep,
  type Scenario,
  type ScenarioArgument,
} from '../schedule/scenario.ts';
import { EXACT_CLOCK } from '../world/sim-clock.ts';

export type PartName = string;
type IsKept = (part: PartName) => boolean;

const stepName = (client: number, step: number): PartName => `client ${client} step ${step}`;
const sessionName = (step: PartName): PartName => `${step} session`;
const itemName = (step: PartName, node: string, parameter: string, index: number): PartName =>
  `${step} ${node} ${parameter} ${index}`;
const faultName = (id: string): PartName => `fault ${id}`;
const clockName = (worker: string): PartName => `clock of ${worker}`;
const CLIENT_TIMEOUT: PartName = 'patience';
const STORAGE_BUDGET: PartName = 'storage budget';

/** Setting → a function that resets it to the calm value. */
const settings = new Map<PartName, (scenario: Scenario) => Scenario>([
  ['disk', (scenario) => ({ ...scenario, diskUs: FAULT_FREE_SCENARIO.diskUs })],
  ['parts', (scenario) => ({ ...scenario, writesPerPartMax: undefined })],
  ['deltas', (scenario) => ({ ...scenario, deltaSizes: undefined })],
  ['answer budgets', (scenario) => ({ ...scenario, answerBudgets: undefined })],
  ['pace', (scenario) => ({ ...scenario, pace: FAULT_FREE_SCENARIO.pace })],
  ['start', (scenario) => ({ ...scenario, functionStartUs: FAULT_FREE_SCENARIO.functionStartUs })],
  [
    'detection',
    (scenario) => ({ ...scenario, crashDetectionUs: FAULT_FREE_SCENARIO.crashDetectionUs }),
  ],
  ['queue budgets', (scenario) => withBudgets(scenario, { queue: undefined, capacity: undefined })],
  ['history budget', (scenario) => withBudgets(scenario, { historyRuns: undefined })],
  ['duplicates', (scenario) => withNetwork(scenario, { duplicateShare: 0 })],
  ['loss', (scenario) => withNetwork(scenario, { lossShare: 0 })],
  ['reordering', (scenario) => withNetwork(scenario, { reorderShare: 0 })],
  ['cache budgets', (scenario) => withCacheBudgets(scenario)],
  [
    'slow messages',
    (scenario) =>
      withNetwork(scenario, { slowShare: 0, slowUs: FAULT_FREE_SCENARIO.network.slowUs }),
  ],
  ['delay', (scenario) => withNetwork(scenario, { delayUs: FAULT_FREE_SCENARIO.network.delayUs })],
  ['refresh', (scenario) => withNetwork(scenario, { refreshMs: undefined })],
  ['local delay', (scenario) => withNetwork(scenario, { isLocalInline: true })],
]);

const withBudgets = (scenario: Scenario, usual: Scenario['budgets']): Scenario => ({
  ...scenario,
  budgets: scenario.budgets && { ...scenario.budgets, ...usual },
});

const withCacheBudgets = (scenario: Scenario): Scenario => ({
  ...scenario,
  workers: scenario.workers.map((worker) => ({ ...worker, cacheBytesMax: undefined })),
});

const withNetwork = (scenario: Scenario, calm: Partial<Scenario['network']>): Scenario => ({
  ...scenario,
  network: { ...scenario.network, ...calm },
});

/** The coarse parts: steps, faults and settings. See also {@link innerPartsOf}. */
export const outerPartsOf = (scenario: Scenario): readonly PartName[] => [
  ...scenario.clients.flatMap((steps, client) => steps.map((_, step) => stepName(client, step))),
  ...faultsOf(scenario).map(({ id }) => faultName(id)),
  ...scenario.workers.map(({ id }) => clockName(id)),
  ...settings.keys(),
  ...(scenario.machines === undefined ? [] : [CLIENT_TIMEOUT, STORAGE_BUDGET]),
];

/** The removable parts inside the remaining steps. */
export const innerPartsOf = (scenario: Scenario, isKept: IsKept): readonly PartName[] =>
  scenario.clients.flatMap((steps, client) =>
    steps.flatMap((step, index) => {
      const name = stepName(client, index);
      if (step.do !== 'invoke' || !isKept(name)) return [];
      return [...(step.continuesSession === true ? [sessionName(name)] : []), ...items(step, name)];
    }),
  );

const items = (step: InvokeStep, name: PartName): readonly PartName[] =>
  [...(step.arguments ?? [])].flatMap(([node, args]) =>
    [...args].flatMap(([parameter, argument]) =>
      listIn(argument).map((_, index) => itemName(name, node, parameter, index)),
    ),
  );

const listIn = (argument: ScenarioArgument): readonly unknown[] => {
  const value: unknown = 'value' in argument ? argument.value : undefined;
  return Array.isArray(value) ? value : [];
};

/** The scenario reduced to the parts that `isKept` accepts. */
export function scenarioOf(scenario: Scenario, isKept: IsKept): Scenario {
  const { machines } = scenario;
  const smaller: Scenario = {
    ...scenario,
    clients: scenario.clients.map((steps, client) =>
      steps.flatMap((step, index) => {
        const name = stepName(client, index);
        return isKept(name) ? [stepOf(step, name, isKept)] : [];
      }),
    ),
    faults: scenario.faults.filter(({ id }) => isKept(faultName(id))),
    ...(machines && {
      machines: {
        ...machines,
        faults: machines.faults.filter(({ id }) => isKept(faultName(id))),
        patienceMs: isKept(CLIENT_TIMEOUT) ? machines.patienceMs : undefined,
        storageBytesMax: isKept(STORAGE_BUDGET) ? machines.storageBytesMax : undefined,
      },
    }),
    workers: scenario.workers.map((worker) =>
      isKept(clockName(worker.id)) ? worker : { ...worker, clock: EXACT_CLOCK },
    ),
  };
  return [...settings].reduce(
    (calmer, [name, calm]) => (isKept(name) ? calmer : calm(calmer)),
    smaller,
  );
}

function stepOf(step: ClientStep, name: PartName, isKept: IsKept): ClientStep {
  if (step.do !== 'invoke') return step;
  const args = [...(step.arguments ?? [])].map(
    ([node, parameters]) =>
      [
        node,
        new Map(
          [...parameters].map(([parameter, argument]) => [
            parameter,
            keptItems(argument, (index) => isKept(itemName(name, node, parameter, index))),
          ]),
        ),
      ] as const,
  );
  const continuesSession = step.continuesSession === true && isKept(sessionName(name));
  return { ...step, arguments: new Map(args), continuesSession };
}

const keptItems = (
  argument: ScenarioArgument,
  isKept: (index: number) => boolean,
): ScenarioArgument =>
  'value' in argument && Array.isArray(argument.value)
    ? { value: argument.value.filter((_, index) => isKept(index)) }
    : argument;
