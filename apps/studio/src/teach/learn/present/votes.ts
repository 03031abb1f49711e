/**
 * The presenter's votes. They change immediately and without a server; in a class the server follows, and
 * adds the answers from the phones to the hands.
 */
import type { QuestionState, QuestionStatus } from '@stormglass/contract';
import { createStore, useStore } from 'zustand';
import { openQuestion, setQuestionStatus } from '../../../base/class/class-actions.ts';
import { classStore, isSeekingClass, mayPresent } from '../../../base/class/class-store.ts';

export interface Subject {
  /** A lesson's id, or that of a lecture's item. */
  readonly lesson: string;
  readonly step: number;
}

export interface Vote {
  readonly status: QuestionStatus | 'ready';
  /** The answer of each hand, in this round and in the first. */
  readonly hands: readonly number[];
  readonly handsBefore: readonly number[];
  readonly isRepeat: boolean;
  readonly phones?: QuestionState | undefined;
}

const READY: Vote = { status: 'ready', hands: [], handsBefore: [], isRepeat: false };

/** A question whose answer is revealed needs no vote. */
export const REVEALED: Vote = { ...READY, status: 'shown' };

const store = createStore<Readonly<Record<string, Vote>>>(() => ({}));
const keyOf = ({ lesson, step }: Subject): string => `${lesson} ${step}`;

export const voteAt = (subject: Subject): Vote => store.getState()[keyOf(subject)] ?? READY;

export const useVote = (subject: Subject): Vote => useStore(store, () => voteAt(subject));

function change(subject: Subject, part: Partial<Vote>): void {
  store.setState({ [keyOf(subject)]: { ...voteAt(subject), ...part } });
}

/** Changes of status that the server has yet to confirm, oldest first. */
const unsent: { readonly subject: Subject; readonly status: QuestionStatus }[] = [];
let isSending = false;

/** Returns false if the server could not be reached. */
async function send(subject: Subject, status: QuestionStatus): Promise<boolean> {
  const { question } = classStore.getState();
  const { lesson, step } = subject;
  const isCurrent = question?.lesson === lesson && question.step === step;
  if (!isCurrent && status !== 'open') return true;
  const response = await (isCurrent ? setQuestionStatus(status) : openQuestion({ lesson, step }));
  return response.ok || response.problem.status !== 0;
}

async function synchronise(): Promise<void> {
  const state = classStore.getState();
  if (isSending || state.status !== 'connected' || !mayPresent(state)) return;
  isSending = true;
  while (unsent[0] !== undefined && (await send(unsent[0].subject, unsent[0].status)))
    unsent.shift();
  isSending = false;
  const phones = classStore.getState().question;
  if (unsent.length > 0 || phones === undefined) return;
  const { lesson, step } = phones;
  if (lesson === undefined || step === undefined) return;
  const subject = { lesson, step };
  if (voteAt(subject).phones === phones) return;
  change(subject, { phones, status: phones.status, isRepeat: phones.round > 1 });
}

/** Keeps the votes in step with the server until the returned function is called. */
export function watchVotes(): () => void {
  void synchronise();
  return classStore.subscribe(() => void synchronise());
}

const hasVoteBefore = ({ handsBefore, phones }: Vote): boolean =>
  handsBefore.length > 0 || phones?.before?.some((count) => count > 0) === true;

/** Opening a closed or shown question starts its next round. */
function setVoteStatus(subject: Subject, status: QuestionStatus): void {
  const vote = voteAt(subject);
  const { status: before, hands, handsBefore } = vote;
  if (status === before) return;
  const nextRound = {
    isRepeat: true,
    hands: [],
    handsBefore: hasVoteBefore(vote) ? handsBefore : hands,
    phones: undefined,
  };
  change(subject, { status, ...(status === 'open' && before !== 'ready' && nextRound) });
  const state = classStore.getState();
  if (!isSeekingClass(state) && (!mayPresent(state) || state.status === 'none')) return;
  unsent.push({ subject, status });
  void synchronise();
}

/** Opens a vote with its question, unless it has been held before. */
export function openNewVote(subject: Subject): void {
  if (voteAt(subject).status === 'ready') setVoteStatus(subject, 'open');
}

/** `q` opens or closes the vote, `r` reveals, `t` begins a second vote, and `h` opens it for hands. */
export function pressVoteKey(subject: Subject, key: string): void {
  const { status } = voteAt(subject);
  if (key === 'r') setVoteStatus(subject, 'shown');
  else if (key !== 'h' && status === 'open') setVoteStatus(subject, 'closed');
  else if (key !== 'h' || status === 'ready') setVoteStatus(subject, 'open');
  if (key === 't') setVoteStatus(subject, 'open');
}

/** Returns whether the key belongs to the counting of hands. */
export function countHand(subject: Subject, key: string, answerCount: number): boolean {
  // The letters stand for the same answers as the digits.
  const answer = key.length === 1 ? Math.max('1234567'.indexOf(key), 'abcdefg'.indexOf(key)) : -1;
  if (key === 'Backspace') takeHandBack(subject);
  if (answer !== -1 && answer < answerCount) addHand(subject, answer);
  return answer !== -1;
}

const addHand = (subject: Subject, answer: number): void =>
  change(subject, { hands: [...voteAt(subject).hands, answer] });

const takeHandBack = (subject: Subject): void =>
  change(subject, { hands: voteAt(subject).hands.slice(0, -1) });

export const handsFor = (hands: readonly number[], answer: number): number =>
  hands.filter((hand) => hand === answer).length;

/** The votes for one answer. `before` is absent without an earlier round. */
export function tallyOf(vote: Vote, answer: number) {
  const { phones, hands, handsBefore } = vote;
  const hasBefore = hasVoteBefore(vote);
  return {
    count: (phones?.counts?.[answer] ?? 0) + handsFor(hands, answer),
    before: hasBefore ? (phones?.before?.[answer] ?? 0) + handsFor(handsBefore, answer) : undefined,
  };
}

/** `total` counts everybody who is here, and those who answered and left or raised a hand. */
export function turnoutOf({ phones, hands }: Vote, here: number) {
  const byPhone = phones?.answered ?? 0;
  return { answered: byPhone + hands.length, total: Math.max(here, byPhone) + hands.length };
}
