/**
 * The sentences with which saving says that a source's form is in doubt, and how to declare it.
 */
import type { AdaptedForm } from '@stormglass/core';

const WHERE = 'in stormglass.json or in its PUT';

export const ofPlatformForm = (form: AdaptedForm): string =>
  `This runs in the form ${form}, but could be a function with ports. Set "form": "${form}" or "form": "ports" ${WHERE}.`;

export const ofPortsForm = (form: AdaptedForm): string =>
  `This runs with ports, but could be another platform's function. Set "form": "ports" or "form": "${form}" ${WHERE}.`;

export const ofEventFormat = (isFormat1: boolean): string =>
  isFormat1
    ? "This gets API Gateway's event format 1.0, because it reads a header by a name with a " +
      'capital letter. In that format, a repeated query parameter has only its last value. ' +
      `Set "form": "lambda" for format 2.0, or "form": "lambda-1.0" to keep this, ${WHERE}.`
    : "This gets API Gateway's event format 2.0, as its saved version does. That format has " +
      'all header names in lower case, but the function reads a header name with a capital ' +
      'letter. Set "form": "lambda-1.0" for format 1.0, or "form": "lambda" to keep this, ' +
      `${WHERE}.`;
