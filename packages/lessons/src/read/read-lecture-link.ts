/**
 * Reads a link of a lecture's item, which is an address of the studio as the browser shows it.
 */
import type { LectureLink, LessonLink } from '../format/lecture.ts';
import { levelNamed, quoted, unknownLevel } from '../format/text.ts';

type Refuse = (detail: string) => void;

const PLAYABLE = 'Link to /learn/ID?step=2,3, /learn?buy=1, /lab#example=ID or /d/NAME/live.';
/** A proxy may put a path of its own before these. */
const SCREEN = /\/(?:learn(?:\/([^/]+))?|(lab)|d\/([^/]+)\/live)\/?$/u;
const STEP_MAX = 99;

/** The Lab's examples. A test of the studio holds this list to its menu. */
export const labExampleIds = [
  'deposit',
  'timeline',
  'timeline-at-two-levels',
  'missing-question',
  'missing-question-at-two-levels',
  'likes',
  'weather',
  'composition',
];

/** This package runs where there is no `URL`. `search` and `hash` keep their first character. */
function partsOf(href: string) {
  const [, path = '', search = '', hash = ''] =
    /^(?:https?:\/\/[^/?#]*)?([^?#]*)([^#]*)(.*)$/su.exec(href) ?? [];
  return { path, search, hash };
}

/** No field that a lecture reads needs an escape, but a browser may write its commas with one. */
const fieldsOf = (part: string): ReadonlyMap<string, string> =>
  new Map(
    part
      .slice(1)
      .split('&')
      .map((field) => {
        const [name = '', value = ''] = field.split('=');
        return [name, value.replaceAll(/%2C/giu, ',').replaceAll('%E2%80%93', '-')];
      }),
  );

/** Whether the link is meant to be played. A link to another site is part of a slide's text. */
export const isStudioLink = (href: string): boolean =>
  href.startsWith('/') || SCREEN.test(partsOf(href).path);

/** Whether the link is to a lesson, and takes the text before it as its introduction. */
export function isIntroducedLink(href: string): boolean {
  const { path, search } = partsOf(href);
  return SCREEN.exec(path)?.[1] !== undefined && fieldsOf(search).get('intro') === '1';
}

/** `2,3,5` or `1-6`. */
function readSteps(list: string, refuse: Refuse): number[] {
  const steps = list.split(',').flatMap((piece) => {
    const [, first = '', last = first] = /^\s*(\d+)(?:[-–](\d+))?\s*$/u.exec(piece) ?? [];
    const [from, to] = [Number(first), Number(last)];
    if (from >= 1 && to >= from && to <= STEP_MAX)
      return Array.from({ length: to - from + 1 }, (_, at) => from + at);
    refuse(`${quoted(piece)} is not a step. Write "step=2,3,5" or "step=1-6".`);
    return [];
  });
  if (steps.some((step, at) => step <= (steps[at - 1] ?? 0)))
    refuse(`The steps ${quoted(list)} do not rise. To go back in a lesson, begin another item.`);
  return steps;
}

function readLessonLink(
  id: string,
  query: ReadonlyMap<string, string>,
  refuse: Refuse,
): LessonLink {
  const [level, against] = ['level', 'against'].map((field) => {
    const name = query.get(field);
    if (name !== undefined && levelNamed(name) === undefined) refuse(unknownLevel(name));
    return levelNamed(name ?? '');
  });
  const steps = query.get('step');
  return {
    kind: 'lesson',
    id,
    isTold: query.get('told') === '1',
    ...(steps !== undefined && { steps: readSteps(steps, refuse) }),
    ...(level && { level }),
    ...(against && { against }),
    ...(query.has('why') && { why: query.get('why') === '1' }),
  };
}

function readLabLink(search: string, hash: string, refuse: Refuse): LectureLink {
  const fields = fieldsOf(hash);
  const [example, many] = [fields.get('example'), fields.get('many')];
  if (/[?&](?:dag|function|run)=/u.test(search))
    refuse(
      'A lecture takes an experiment by its own link. Open it in the Lab, and press "Copy link".',
    );
  if (example !== undefined && !labExampleIds.includes(example))
    refuse(`The Lab has no example ${quoted(example)}. Use one of ${labExampleIds.join(', ')}.`);
  if (many !== undefined && (example === undefined || !/^(?:[2-9]|[1-3]\d|40)$/u.test(many)))
    refuse('"many" takes 2 to 40 runs of an example, as in "#example=deposit&many=12".');
  return { kind: 'lab', hash };
}

export function readLectureLink(href: string, refuse: Refuse): LectureLink | undefined {
  const { path, search, hash } = partsOf(href);
  const [screen, lesson, lab, dag] = SCREEN.exec(path) ?? [];
  if (screen !== undefined) {
    if (lesson !== undefined) return readLessonLink(lesson, fieldsOf(search), refuse);
    if (lab !== undefined) return readLabLink(search, hash, refuse);
    if (dag !== undefined) return { kind: 'live', dag };
    if (fieldsOf(search).get('buy') === '1') return { kind: 'round' };
  }
  refuse(`A lecture cannot play ${quoted(href)}. ${PLAYABLE}`);
  return undefined;
}
