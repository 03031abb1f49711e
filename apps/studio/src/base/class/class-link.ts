/** Keeps the class's store in step with the server, and sends this tab's place and answers. */
import type { LeadPlace, PersonDetail, Problem } from '@stormglass/contract';
import { throttle } from '../backend/throttle.ts';
import { tabStorage } from '../storage/safe-storage.ts';
import { call, getWithRetries, serverHasClass } from './api.ts';
import { recallAside } from './aside-memory.ts';
import type { ClassFrame } from './class-poller.ts';
import { ClassSocket, CUT_AFTER_MS } from './class-socket.ts';
import { type ClassState, classStore, mayPresent } from './class-store.ts';
import { Outbox } from './outbox.ts';
import { OwnLead } from './own-lead.ts';

const LEAD_INTERVAL_MS = 100;
const HERE_INTERVAL_MS = 2_000;
const TOO_LATE = 'The question was closed before your answer arrived.';
const LED_STORED_AS = 'stormglass.was-led';

const { getState, setState } = classStore;

let isStarted = false;
let socket: ClassSocket | undefined;
let outbox: Outbox | undefined;
let ownLead: OwnLead | undefined;
/** The highest number of each type of frame on the current connection. */
const numbers = new Map<string, number>();

export const sendLead = throttle(LEAD_INTERVAL_MS, () => {
  const place = ownLead?.place;
  if (place !== undefined && getState().isLeading && mayPresent(getState()))
    socket?.send({ type: 'lead', at: place, isTiedToStream: true });
});

const sendHere = throttle(HERE_INTERVAL_MS, () => {
  const { isAside, step } = getState();
  socket?.send({ type: 'here', status: isAside ? 'aside' : 'with', step });
});

function reportMove(now: ClassState, before: ClassState): void {
  if (now.isAside !== before.isAside || now.step !== before.step) sendHere();
  // The pong releases the followers.
  if (before.isLeading && !now.isLeading) socket?.send({ type: 'ping' });
}

export function lead(at: LeadPlace): void {
  if (JSON.stringify(at) === JSON.stringify(ownLead?.place) && getState().isLeading) return;
  (ownLead ??= new OwnLead()).moveTo(at);
  if (!getState().isLeading) setState({ isLeading: true });
  sendLead();
}

/** Pauses a lead that this tab has given up. Each pong repeats it until the server confirms. */
function releaseFollowers(): void {
  if (getState().isLeading || !mayPresent(getState())) return;
  if (ownLead?.isCurrent === true)
    socket?.send({ type: 'lead', at: { ...ownLead.place, isPaused: true } });
}

export const sendReliably: Outbox['put'] = (path, body) => outbox?.put(path, body);

const answerPath = (question: string): string => `/questions/${question}/mine`;
const stepPath = (lesson?: string, step?: number): string => `/lessons/${lesson}/${step}`;

/** Answers the current question. `index` counts from 0. */
export function answer(index: number): void {
  const { question } = getState();
  if (question?.status !== 'open') return;
  setState({ mine: index });
  sendReliably(answerPath(question.id), { answer: index, round: question.round });
}

const tapPath = (round: number | undefined): string => `/class/rounds/${round}/mine`;

export function tap(round: number): void {
  setState({ tappedRound: round, refusal: undefined });
  sendReliably(tapPath(round), {});
}

/** Keeps an answer for a vote that may have opened while this tab had no connection. */
export function holdAnswer(lesson: string, step: number, index: number): void {
  outbox?.hold(stepPath(lesson, step), { answer: index });
}

function sendHeldAnswer(): void {
  const { question, mine } = getState();
  const held = question && outbox?.take(stepPath(question.lesson, question.step));
  if (held === undefined || mine !== undefined) return;
  if (question?.status === 'open') answer(Number(held['answer']));
  else setState({ refusal: TOO_LATE });
}

/** Finds out who is signed in, and follows the class if there is one. Further calls do nothing. */
export function startClassLink(): void {
  if (isStarted) return;
  isStarted = true;
  classStore.subscribe(reportMove);
  void identify();
}

export function endClassLink(status: 'none' | 'over'): void {
  socket?.close();
  socket = undefined;
  outbox = undefined;
  setState({
    status,
    me: undefined,
    question: undefined,
    people: undefined,
    rounds: undefined,
    mine: undefined,
  });
  isStarted = false;
}

/** Resolves to the own person if there is a class. A silent server keeps nobody from learning alone. */
async function findMember(): Promise<PersonDetail | undefined> {
  const timer = setTimeout(noteUnreachable, CUT_AFTER_MS);
  const response = await getWithRetries<PersonDetail>('/me', noteUnreachable);
  const me = response.ok ? response.value : undefined;
  setState({ me });
  const hasClass =
    me !== undefined &&
    me.tokenRole === undefined &&
    (me.until !== null || (await serverHasClass()));
  clearTimeout(timer);
  return hasClass ? me : undefined;
}

const noteUnreachable = (): void => setState({ status: 'unreachable' });

async function identify(): Promise<void> {
  outbox = new Outbox(onRefusal);
  const me = await findMember();
  if (me === undefined) {
    outbox.clear();
    outbox = undefined;
    return setState({ status: 'none' });
  }
  // People who may present have work of their own, so they follow only when they ask to.
  setState({ status: 'connecting', isAside: recallAside() ?? mayPresent(getState()) });
  void outbox.restore(me.person).then(showOwnAnswer).then(sendHeldAnswer);
  socket = new ClassSocket({
    call,
    probe,
    onFrame,
    onCut: () => setState({ status: 'cut' }),
    onSignedOut: () => endClassLink('over'),
    onPollingChange: (isPolling) => setState({ isPolling }),
  });
}

async function probe(timeoutMs: number): Promise<boolean> {
  const response = await call<PersonDetail>('GET', '/me', undefined, timeoutMs);
  if (socket === undefined) return false;
  if (response.ok) setState({ me: response.value });
  else if (response.problem.status === 401) endClassLink('over');
  return response.ok;
}

function onRefusal({ type, detail }: Problem): void {
  const refusal = type === 'question-closed' ? TOO_LATE : detail;
  setState(({ question }) => ({ refusal, mine: question?.mine, tappedRound: undefined }));
}

/** An answer that still waits in the outbox is newer than the one that the server knows. */
function showOwnAnswer(): void {
  const { question } = getState();
  const pending = question && outbox?.pending(answerPath(question.id));
  if (pending !== undefined && pending['round'] === question?.round)
    setState({ mine: Number(pending['answer']) });
}

/** Late is whoever finds a lesson in progress on this tab's first connection. */
function lateStepAt(at: LeadPlace | undefined): number | undefined {
  const { status, lateStep } = getState();
  const step = at?.lesson?.step ?? 0;
  const isFirstPlace = status !== 'connected' && tabStorage.getItem(LED_STORED_AS) === null;
  tabStorage.setItem(LED_STORED_AS, 'true');
  return step === lateStep || (isFirstPlace && step > 1) ? step : undefined;
}

function onFrame(frame: ClassFrame): void {
  if ('number' in frame) {
    if (frame.number < (numbers.get(frame.type) ?? 0)) return;
    numbers.set(frame.type, frame.number);
  }
  const { status, me, question, mine } = getState();
  switch (frame.type) {
    case 'hello':
      numbers.clear();
      socket?.send({ type: 'follow', rounds: true });
      socket?.send({ type: 'ping' });
      if (ownLead?.isCurrent === true) sendLead();
      sendHere();
      break;
    case 'pong':
      // The first pong comes after the newest frame of each type, so no stale place is shown.
      if (status !== 'connected') setState({ status: 'connected' });
      outbox?.flush();
      releaseFollowers();
      break;
    case 'lead':
      ownLead?.compareWith(frame, me?.person);
      if (!getState().isLeading && ownLead?.isCurrent === false) ownLead = undefined;
      setState({
        lead: frame,
        lateStep: lateStepAt(frame.at),
        ...(['over', 'none'].includes(frame.status) && { question: undefined }),
      });
      break;
    case 'question': {
      const isSameVote = question?.id === frame.id && question.round === frame.round;
      if (!isSameVote) setState({ refusal: undefined });
      const isOwnChoiceNewer = isSameVote && frame.status === 'open';
      setState({ question: frame, mine: isOwnChoiceNewer ? (mine ?? frame.mine) : frame.mine });
      showOwnAnswer();
      sendHeldAnswer();
      break;
    }
    case 'rounds': {
      const round = frame.current?.round;
      setState({ rounds: frame, tappedRound: outbox?.pending(tapPath(round)) && round });
      break;
    }
    case 'people':
      setState({ people: frame });
      break;
    case 'me':
      setState({ me: frame });
      // The response renews the cookie, which would otherwise end at the old `until`.
      void call('GET', '/me');
      break;
    case 'problem':
      setState({ refusal: frame.problem.detail });
      break;
    default:
  }
}
