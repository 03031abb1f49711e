// A template that escapes every value in it, unless that is such a template itself.

class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type { Html };

function textOf(value: unknown): string {
  if (value instanceof Html) return value.text;
  if (Array.isArray(value)) return value.map(textOf).join('');
  if (value === undefined || value === false) return '';
  return String(value).replaceAll(/[&<>"']/gu, (mark) => `&#${mark.charCodeAt(0)};`);
}

export const html = (parts: TemplateStringsArray, ...values: unknown[]) =>
  new Html(String.raw({ raw: parts }, ...values.map(textOf)));
