/**
 * The argument of a rule. It notes what the rule looks at, and the step from which all of that was known.
 */
import type {
  BlindSpot,
  LabAccess,
  LabKey,
  LabList,
  LabRunState,
  Witness,
} from '@stormglass/contract/lab';
import { must } from '@stormglass/core';
import { isRead } from '../play/gated-call.ts';
import { anomalies, nodeLabel } from './anomalies.ts';
import type { PlayedInterleaving } from './played-interleaving.ts';
import { same } from './same.ts';

type Field = readonly [name: string, get: () => unknown];

const pathTo = (parent: string, name: string): string =>
  /^[a-z_$][\w$]*$/iu.test(name) ? `${parent}.${name}`.replace(/^\./u, '') : `${parent}['${name}']`;

export class RuleInput {
  /** `Infinity` if the rule looked at something that this interleaving never came to. */
  step = 0;
  hasUsedStore = false;
  /** The path of the latest look-up, if it gave `undefined`. */
  undefinedPath: string | undefined;
  /** The path of a node, run or input that the rule named and that no interleaving can have. */
  unknownPath: string | undefined;
  /**
   * Only the runs that were not played, unless the rule asked for an anomaly that the interleaving does not
   * show.
   */
  blindSpots: readonly BlindSpot[];
  readonly witnesses = new Map<string, Witness>();
  readonly missing = new Set<string>();
  readonly missingKeys = new Set<string>();
  readonly #interleaving: PlayedInterleaving;
  readonly #storeStep: number;

  /** @param storeStep the step after which the rule sees the store */
  constructor(interleaving: PlayedInterleaving, storeStep: number) {
    this.#interleaving = interleaving;
    this.blindSpots = interleaving.unplayed;
    this.#storeStep = storeStep;
  }

  argument(): object {
    const interleaving = this.#interleaving;
    const runs = interleaving.end.runs.map((run): Field => {
      const path = pathTo('runs', run.name);
      return [run.name, () => this.#table(path, this.#runFields(path, run))];
    });
    const found = Object.entries(anomalies).map(([name, find]): Field => [
      name,
      () => {
        const anomaly = find(interleaving);
        this.#reach(
          anomaly?.step ?? (interleaving.isConclusive ? interleaving.overStep : Infinity),
        );
        if (anomaly === undefined) this.blindSpots = interleaving.blindSpots;
        for (const [index, witness] of (anomaly?.witnesses ?? []).entries())
          this.witnesses.set(`${name} ${index}`, { ...witness, anomaly: name });
        return anomaly && { key: anomaly.key };
      },
    ]);
    return this.#table('', [
      ...this.#runFields('', must(interleaving.end.runs[0], 'the main run')),
      ['runs', () => this.#table('runs', runs)],
      ['keys', () => this.#store('keys', ({ value }) => value)],
      ['siblings', () => this.#store('siblings', ({ siblings }) => siblings)],
      [
        'isOver',
        () => {
          this.#reach(this.#storeStep);
          return this.#storeStep === interleaving.overStep;
        },
      ],
      ['same', () => same],
      ...found,
    ]);
  }

  #runFields(path: string, run: LabRunState): Field[] {
    // A placement also names the further workers of lists, and no nested calls.
    const calls = new Set([
      ...Object.keys(run.placement).filter((id) => !id.includes('#')),
      ...Object.keys(run.results),
    ]);
    const byNode = (name: string, get: (node: string, nodePath: string) => unknown): Field => {
      const own = pathTo(path, name);
      const nodes = [...calls].map((node): Field => [node, () => get(node, pathTo(own, node))]);
      return [name, () => this.#table(own, nodes)];
    };
    const atEnd = (name: 'status' | 'attempts'): Field => [
      name,
      () =>
        this.#show(this.#interleaving.endStep(run), {
          label: nodeLabel(run.name, name),
          value: run[name],
        }),
    ];
    return [
      byNode('read', (node, nodePath) => this.#reads(nodePath, run, node)),
      byNode('results', (node) =>
        this.#show(this.#interleaving.returnStep(run, node), {
          label: `${nodeLabel(run.name, node)} returned`,
          value: run.results[node],
        }),
      ),
      atEnd('status'),
      atEnd('attempts'),
    ];
  }

  #reads(path: string, run: LabRunState, node: string): object {
    const label = nodeLabel(run.name, node);
    const isOwn = (access: LabAccess | LabList): boolean =>
      access.run === run.name && access.node === node && isRead(access.operation);
    const fields = this.#interleaving
      .keptAccesses()
      .filter(isOwn)
      .map(({ key, step, value }): Field => [key, () => this.#show(step, { label, key, value })]);
    return this.#table(path, fields, this.#interleaving.returnStep(run, node));
  }

  #store(path: string, valueOf: (key: LabKey) => unknown): object {
    this.hasUsedStore = true;
    const { keys } = this.#interleaving.states[this.#storeStep] ?? this.#interleaving.end;
    const fields = keys.map((key): Field => [
      key.key,
      () => this.#show(this.#storeStep, { label: 'the store', key: key.key, value: valueOf(key) }),
    ]);
    return this.#table(path, fields, this.#storeStep);
  }

  /** @param completeStep the step from which it is known that there are no other fields, if they vary */
  #table(path: string, fields: readonly Field[], completeStep?: number): object {
    const getters = new Map(fields);
    const lookUp = (name: string): unknown => {
      if (!getters.has(name)) {
        this.#reach(completeStep);
        if (completeStep === undefined) this.unknownPath ??= pathTo(path, name);
        this.missing.add(pathTo(path, name));
        if (path === 'keys' || path === 'siblings') this.missingKeys.add(name);
      }
      const value = getters.get(name)?.();
      this.undefinedPath = value === undefined ? pathTo(path, name) : undefined;
      return value;
    };
    return new Proxy(Object.fromEntries(fields), {
      get: (target, name) =>
        typeof name === 'string' && (getters.has(name) || !(name in target || name === 'toJSON'))
          ? lookUp(name)
          : Reflect.get(target, name),
      has: (_, name) => {
        lookUp(String(name));
        return getters.has(String(name));
      },
      getOwnPropertyDescriptor: (target, name) => {
        this.#reach(completeStep);
        return Reflect.getOwnPropertyDescriptor(target, name);
      },
      ownKeys: (target) => {
        this.#reach(completeStep);
        return Reflect.ownKeys(target);
      },
    });
  }

  /** Returns a copy, because a rule may sort or change it. */
  #show(step: number, witness: Witness): unknown {
    this.#reach(step);
    this.witnesses.set(`${witness.label} ${witness.key}`, witness);
    return witness.value === undefined ? undefined : JSON.parse(JSON.stringify(witness.value));
  }

  #reach(step = 0): void {
    this.step = Math.max(this.step, step);
  }
}
