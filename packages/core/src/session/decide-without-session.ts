/**
 * Levels whose reads look at nothing this invocation has read: `lww`, `single-key-causal`, and
 * `multi-key-causal`, where the cache itself keeps a causal cut (2.6). Only what an earlier session
 * saw, handed over as a token, binds them.
 */
import { covers } from '../clock/vector-clock.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { ReadDecision, ReadInput, ReadRule } from './read-decision.ts';
import { foundIn } from './version-held.ts';

type Level = 'lww' | 'single-key-causal' | 'multi-key-causal';

interface LevelRules {
  readonly local: ReadRule;
  readonly store: ReadRule;
}

const rules: { readonly [L in Level]: LevelRules } = {
  lww: {
    local: 'lww/local',
    store: 'lww/store',
  },
  'single-key-causal': {
    local: 'single-key-causal/local',
    store: 'single-key-causal/store',
  },
  'multi-key-causal': {
    local: 'multi-key-causal/cut',
    store: 'multi-key-causal/admit',
  },
};

export function decideWithoutSession(question: ReadInput, level: Level): ReadDecision {
  const { key, session, local, storeAsked } = question;
  const { local: localRule, store: storeRule } = rules[level];
  const required = session.readRequirements.get(key)?.clock;
  const asked = { required, ...foundIn(local) };
  if (local === undefined) {
    return { kind: 'fetch-store', rule: storeRule, ...asked };
  }
  if (required === undefined || covers(versionOf(local), required)) {
    const rule = storeAsked ? storeRule : localRule;
    const source = storeAsked ? 'store' : 'local';
    return { kind: 'serve', source, capsule: local, rule, ...asked };
  }
  if (!storeAsked) {
    return { kind: 'fetch-store', rule: storeRule, ...asked };
  }
  return { kind: 'restart', rule: 'causal/unmet', ...asked };
}
