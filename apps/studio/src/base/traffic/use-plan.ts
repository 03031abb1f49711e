/** The plan of Send traffic as a form edits it. */
import type { Problem } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { loadPlan } from './load-plan.ts';
import type { TrafficPlan } from './traffic-plan.ts';
import { type PlanChange, storeSettings } from './traffic-settings.ts';

interface Loaded {
  readonly dag: DagName;
  readonly plan?: TrafficPlan;
  readonly problem?: Problem;
}

/** `plan` is `undefined` while it loads. `change` adds its inputs to the plan's, and stores the change. */
export function usePlan(dag: DagName | undefined, isOfDraft: boolean) {
  const backend = useBackend();
  const [loaded, setLoaded] = useState<Loaded>();
  useEffect(() => {
    if (dag === undefined) return undefined;
    const left = new AbortController();
    void loadPlan(backend, dag, isOfDraft).then((result) => {
      if (left.signal.aborted) return;
      setLoaded(result.ok ? { dag, plan: result.value } : { dag, problem: result.problem });
    });
    return () => left.abort();
  }, [backend, dag, isOfDraft]);
  const { plan, problem } = (loaded?.dag === dag && loaded) || {};

  function change(changed: PlanChange) {
    if (dag === undefined || plan === undefined) return;
    storeSettings(dag, changed);
    const inputs = new Map([...plan.inputs, ...(changed.inputs ?? [])]);
    setLoaded({ dag, plan: { ...plan, ...changed, inputs } });
  }

  return { plan, problem, change };
}
