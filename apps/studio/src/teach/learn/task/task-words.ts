/** Rules and the results of searches as sentences. */
import {
  capitalized,
  type Claim,
  type Grade,
  type PlayedStory,
  type Prose,
  type Rule,
  type Task,
} from '@stormglass/lessons';
import type { Search } from './search.ts';

type Condition = Claim['alternatives'][number][number];

function conditionWords(condition: Condition): string {
  if (!('key' in condition)) {
    return `${capitalized(condition.run)} ${condition.kind === 'refused' ? 'is refused' : 'restarts'}`;
  }
  if (condition.kind === 'changed') {
    return `${capitalized(condition.run)} reads two different values of \`${condition.key}\``;
  }
  const { key, value, isEqual } = condition;
  const not = isEqual ? '' : 'not ';
  if (condition.kind === 'trips') {
    return `the store is ${not}asked for \`${key}\` exactly ${value === '1' ? 'once' : `${value} times`}`;
  }
  const subject =
    condition.kind === 'read' ? `${capitalized(condition.run)} reads` : 'the store ends with';
  if (value === '*') return `${subject} ${isEqual ? 'a' : 'no'} value of \`${key}\``;
  const values = value
    .split(',')
    .map((each) => `\`${key}=${each}\``)
    .join(', then ');
  return `${subject} ${isEqual ? '' : 'anything but '}${values}`;
}

const claimWords = ({ alternatives }: Claim): string =>
  alternatives.map((all) => all.map(conditionWords).join(' and ')).join(', or ');

function factWords(condition: Condition, { keys, runs }: PlayedStory['facts']): string {
  if (!('run' in condition)) {
    const { stored = 'nothing', trips = 0 } = keys.find(({ key }) => key === condition.key) ?? {};
    const value = condition.kind === 'stored' ? stored : String(trips);
    return conditionWords({ ...condition, isEqual: true, value });
  }
  const { run } = condition;
  const person = capitalized(run);
  const { attempts = 0, failure, reads = [] } = runs.find(({ name }) => name === run) ?? {};
  if (condition.kind === 'restarted')
    return `${person} ${attempts > 1 ? 'restarts' : 'does not restart'}`;
  if (failure !== undefined) return `${person} is refused`;
  if (!('key' in condition)) return `${person} is not refused`;
  const { key } = condition;
  const values = reads.filter((read) => read.key === key).map(({ value }) => value);
  if (values.length === 0) return `${person} does not read \`${key}\``;
  return conditionWords({ kind: 'read', run, key, isEqual: true, value: values.join(',') });
}

/** The values that a claim is about, as they came out in one story. Returns a sentence for `Phrase`. */
export function resultWords(claim: Claim, facts: PlayedStory['facts']): string {
  const found = new Set(claim.alternatives.flat().map((each) => factWords(each, facts)));
  const words = [...found].join(' and ');
  return words === claimWords(claim) ? '**Here** it happens.' : `**Here:** ${words}.`;
}

const RULE_KINDS = { never: 'Never', always: 'Always', sometimes: 'In some order' };

export function ruleWords({ kind, claim, caption }: Rule): Prose | string {
  if (caption !== undefined) return caption;
  return `**${RULE_KINDS[kind]}:** ${claimWords(claim)}.`;
}

/** The rule that a solution fails, from the task or from the variant that its grade names. */
export function failedRuleOf(task: Task, grade: Grade): Rule | undefined {
  if (!('rule' in grade)) return undefined;
  const { rules } = task.variants.find(({ title }) => title === grade.variant) ?? task;
  return rules.find(({ text }) => text === grade.rule);
}

export function searchWords(search: Search): string {
  if (search.status === 'failed') return 'The search did not finish';
  if (search.status === 'running') {
    const { progress } = search;
    return progress === undefined
      ? 'Searching…'
      : `Tried ${progress.ways} of ${progress.waysTotal} orders.`;
  }
  const { grade } = search;
  if ('variant' in grade) return `Fails in a variant: ${grade.variant}`;
  switch (grade.verdict) {
    case 'holds':
      if (grade.remarks !== undefined) return 'Keeps the rules, perhaps by a trick';
      return grade.ways === 1
        ? 'Holds in the one possible order'
        : `Holds in all ${grade.ways} orders`;
    case 'broken':
      return 'Fails in some order';
    case 'never-happens':
      return 'Never happens';
    case 'not-allowed':
      return 'Not allowed';
    case 'unreadable':
      return 'stoppedAt' in grade ? 'No verdict yet' : 'Cannot be searched';
  }
}

/** {@link searchWords} for the middle of a line. Names in a variant's title keep their capitals. */
export const searchPhrase = (search: Search): string =>
  searchWords(search).replace(/^./u, (first) => first.toLowerCase());
