/**
 * Decides whether the form that a function's text suggests is the one that it gets. Names such as `context`
 * or `event` fit a function with ports too, and its callers name those ports. So a guess that the function
 * does not need gives way to the form that the name has now, and to a string that contradicts it.
 */
import type { FunctionForm } from '@stormglass/core';
import type { SavedForm } from './found-entry.ts';
import { VALUE_USE } from './parameter-uses.ts';
import type { Shape } from './recognise-form.ts';

const isMethodOfValues = (name: string): boolean =>
  [String, Array, Number, Uint8Array].some(({ prototype }) => name in prototype);

/** Whether the function does something with a parameter that no port's value allows. */
export const needsPlatform = ({ ofFirst, ofSecond }: Shape): boolean =>
  `${ofFirst}\n${ofSecond}`.split('\n').some((use) => {
    const method = /(\w*)\(…?\)$/u.exec(use)?.[1];
    return use === 'cloud' || (method !== undefined && !isMethodOfValues(method));
  });

/** With other ports than before, a function that answers in its context has no callers to keep. */
const isNewAzure = ({ ofFirst, first, second }: Shape, { ports }: SavedForm): boolean =>
  /^(?:res|bindings)\b.*=$/mu.test(ofFirst) &&
  ports.join() !== [first, second].filter(Boolean).join();

/** The members of the objects that a platform makes, for the first parameter and for the second. */
const MEMBERS: Partial<Record<FunctionForm, readonly (RegExp | undefined)[]>> = {
  lambda: [
    undefined,
    new RegExp(
      String.raw`^(?:function\w+|invokedFunctionArn|memoryLimitInMB|awsRequestId|log\w+Name` +
        String.raw`|identity|clientContext|callbackWaits\w+)\b`,
      'mu',
    ),
  ],
  azure: [
    /^(?:re[qs]|binding\w+|invocationId|(?:execution|trace)Context)\b/mu,
    /^(?:method|url|originalUrl|headers|query|params|body|rawBody|bufferBody)\b/mu,
  ],
  knative: [/^(?:method|headers|query|body|rawBody|log|httpVersion\w*|cloudevent)\b/mu],
};

const DESCRIBES_RESPONSE = /(?<!\$)[{,]\s*(?:statusCode|headers|body)\s*[:,}]/u;

/** Whether the function takes for data what the platform would make, and shows nothing else of it. */
export function contradicts(shape: Shape, form: FunctionForm): boolean {
  const members = MEMBERS[form === 'lambda-1.0' ? 'lambda' : form] ?? [];
  const made = [shape.ofFirst, shape.ofSecond].flatMap((uses, at) =>
    members[at] === undefined ? [] : { uses, isOwn: members[at].test(uses) },
  );
  return (
    !shape.isWrapped &&
    !needsPlatform(shape) &&
    !DESCRIBES_RESPONSE.test(shape.text) &&
    made.every(({ isOwn }) => !isOwn) &&
    made.some(({ uses }) => uses.includes(VALUE_USE) || /^\w/mu.test(uses))
  );
}

interface Candidates {
  readonly guessed: FunctionForm;
  /** The form that the export has by its name alone. */
  readonly plain: 'ports' | 'lambda';
  readonly saved: SavedForm | undefined;
}

export function settleForm(shape: Shape, { guessed, plain, saved }: Candidates): FunctionForm {
  if (saved?.form === guessed || needsPlatform(shape)) return guessed;
  // The fields that tell the formats apart were `undefined` in the other one.
  if (plain === 'lambda' && guessed === 'lambda-1.0') return guessed;
  if (saved?.form === plain) return isNewAzure(shape, saved) ? guessed : plain;
  const isStillHandler = saved?.form.startsWith('lambda') === true && guessed.startsWith('lambda');
  return !isStillHandler && contradicts(shape, guessed) ? plain : guessed;
}
