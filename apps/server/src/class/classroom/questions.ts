/**
 * The questions of a class: opening, answering, closing and showing them.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  type AnswerBody,
  ANSWERS_MAX,
  type QuestionBody,
  type QuestionStatus,
} from '@stormglass/contract';
import { type Question, Table, type TableCluster, TABLES } from '@stormglass/control';
import { fail, type Result, succeed } from '@stormglass/core';
import { newId } from '../../access/secrets.ts';
import type { LessonStore } from '../lessons/lesson-store.ts';

/** Beyond this many, the oldest question is forgotten. */
export const QUESTIONS_MAX = 500;

export interface QuestionDependencies {
  readonly cluster: TableCluster;
  /** Numbers a new state, and has it sent to the followers. */
  readonly publish: () => number;
  readonly lessons: LessonStore;
}

/** The first round in which somebody voted stays the vote before talking. */
const roundAfter = ({ round, votes, votesBefore }: Question) => ({
  round: round + 1,
  votes: new Map<string, number>(),
  votesBefore: votesBefore.size > 0 ? votesBefore : votes,
});

export class Questions {
  readonly #deps: QuestionDependencies;
  readonly #records: Table<Question>;
  #current: { readonly number: number; readonly question: Question } | undefined;

  constructor(deps: QuestionDependencies) {
    this.#deps = deps;
    this.#records = new Table(deps.cluster, TABLES.questions);
  }

  /** The question that followers see, and the number of its state. */
  get current() {
    return this.#current;
  }

  async load(term: AbortSignal): Promise<void> {
    await this.#records.lead(term);
    this.#publish(this.all().at(-1));
  }

  all(): readonly Question[] {
    return this.#records.values();
  }

  get(id: string): Question | undefined {
    return this.#records.get(id);
  }

  /** Asking a lesson's question again right after its vote makes a second vote, too. */
  open(subject: QuestionBody): Promise<Result<Question>> {
    const answerCount = this.#answerCountOf(subject);
    const last = this.#current?.question;
    const isRepeat =
      'lesson' in subject &&
      last?.answerCount === answerCount &&
      last.status !== 'open' &&
      isDeepStrictEqual(last.subject, subject);
    for (const { id } of this.all().slice(0, 1 - QUESTIONS_MAX)) void this.#records.delete(id);
    return this.#save({
      id: newId(),
      subject,
      answerCount,
      status: 'open',
      rank: this.#topRank() + 1,
      ...(isRepeat ? roundAfter(last) : { round: 1, votes: new Map(), votesBefore: new Map() }),
    });
  }

  /** Opening a closed or shown question starts its next round. */
  setStatus(question: Question, status: QuestionStatus): Promise<Result<Question>> {
    const isReopened = status === 'open' && question.status !== 'open';
    const rank = status === 'closed' ? question.rank : this.#topRank() + 1;
    return this.#save({ ...question, status, rank, ...(isReopened && roundAfter(question)) });
  }

  async closeOpenVotes(): Promise<void> {
    const open = this.all().filter(({ status }) => status === 'open');
    await Promise.all(open.map((question) => this.setStatus(question, 'closed')));
  }

  async answer(question: Question, person: string, body: AnswerBody): Promise<Result<Question>> {
    const { answer, round = question.round } = body;
    if (question.status !== 'open' || round !== question.round)
      return fail({
        type: 'question-closed',
        detail: 'This vote is over. The answer is not counted.',
      });
    if (answer >= question.answerCount) {
      const detail = `answer: expected 0 to ${question.answerCount - 1}, got ${answer}. Answers count from 0.`;
      return fail({ type: 'invalid-request', detail });
    }
    question.votes.set(person, answer);
    return this.#save(question);
  }

  /** Takes a person out of the open votes, so that leaving and joining again gives no second vote. */
  async withdraw(person: string): Promise<void> {
    for (const question of this.all()) {
      if (question.status === 'open' && question.votes.delete(person)) void this.#save(question);
    }
    await this.#records.whenWritten();
  }

  /** Sends the current question again, for a viewer whose role has changed. */
  republish(): void {
    this.#publish(this.#current?.question);
  }

  async clear(): Promise<void> {
    this.#current = undefined;
    await Promise.all(this.all().map(({ id }) => this.#records.delete(id)));
  }

  close(): Promise<void> {
    return this.#records.flush();
  }

  /** The presenter may teach from a file that the server lacks, or ask aloud at any step. */
  #answerCountOf(subject: QuestionBody): number {
    if ('answers' in subject) return subject.answers.length;
    const step = this.#deps.lessons.get(subject.lesson)?.lesson.steps[subject.step - 1];
    return step?.answers?.length ?? ANSWERS_MAX;
  }

  #topRank(): number {
    return this.#current?.question.rank ?? 0;
  }

  #publish(question: Question | undefined): void {
    this.#current = question && { number: this.#deps.publish(), question };
  }

  async #save(question: Question): Promise<Result<Question>> {
    if (question.rank >= this.#topRank()) this.#publish(question);
    await this.#records.set(question.id, question);
    return succeed(question);
  }
}
