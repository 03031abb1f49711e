/**
 * Finds text that cannot be read: cut off, printed over other text, or off the screen. Text that scrolling or
 * panning reaches is readable. So is a shortened text, if a `title` has all of it and enough of it is left.
 */
import { expect, type Page } from '@playwright/test';

/** Runs in the page, so it can use nothing from outside its body. */
function findFaults(): string[] {
  const CHARACTERS_LEFT_MIN = 10;
  const TOLERANCE_PX = 1.5;
  /** The canvas moves by dragging, although it hides its overflow. */
  const PANNED = '.react-flow';
  /** These lie over or under other text on purpose, with an opaque ground between. */
  const OVERLAYS =
    'dialog, [role="dialog"], [role="menu"], [role="listbox"], [role="tooltip"], .react-flow__viewport';

  type Span = readonly [from: number, to: number];
  type Area = readonly [across: Span, down: Span];
  type Overflow = 'visible' | 'scrolls' | 'cuts';

  const areaOf = ({ left, right, top, bottom }: DOMRect): Area => [
    [left, right],
    [top, bottom],
  ];
  const shared = (a: Span, b: Span): Span => [Math.max(a[0], b[0]), Math.min(a[1], b[1])];
  const lengthOf = ([from, to]: Span) => Math.max(0, to - from);
  const plain = (text: string | null | undefined) => (text ?? '').replaceAll(/\s+/gu, ' ').trim();
  const ancestorsOf = (element: Element | null): Element[] =>
    element === null ? [] : [element, ...ancestorsOf(element.parentElement)];
  const nameOf = (element: Element) =>
    ancestorsOf(element)
      .slice(0, 3)
      .map(
        (ancestor) =>
          ancestor.getAttribute('data-testid') ?? ancestor.classList[0] ?? ancestor.localName,
      )
      .join(' < ');
  const titlesOf = (element: Element) =>
    ancestorsOf(element).flatMap(
      (ancestor) =>
        plain(
          ancestor.getAttribute('title') ?? ancestor.querySelector(':scope > title')?.textContent,
        ) || [],
    );

  function overflowOf(element: Element, axis: number): Overflow {
    const style = getComputedStyle(element);
    const overflow = axis === 0 ? style.overflowX : style.overflowY;
    if (element.matches(PANNED) || /auto|scroll/u.test(overflow)) return 'scrolls';
    const hasBox = !/^(?:inline|contents)$/u.test(style.display) || element.localName === 'svg';
    const cuts = overflow !== 'visible' || /paint|strict|content/u.test(style.contain);
    return hasBox && cuts ? 'cuts' : 'visible';
  }

  /** The box of an inner `svg` is that of its content, so its viewport has to be computed. */
  function boxOf(element: Element): Area {
    if (!(element instanceof SVGSVGElement) || element.ownerSVGElement === null)
      return areaOf(element.getBoundingClientRect());
    const { a, d, e, f } = element.ownerSVGElement.getScreenCTM()!;
    const [x, y, width, height] = [element.x, element.y, element.width, element.height].map(
      ({ baseVal }) => baseVal.value,
    );
    return areaOf(new DOMRect(e + a * x!, f + d * y!, a * width!, d * height!));
  }

  /** A positioned element escapes the ancestors that do not contain it. */
  function containersOf(element: Element): Element[] {
    let position = 'static';
    return ancestorsOf(element).filter((ancestor) => {
      const style = getComputedStyle(ancestor);
      const holdsAll = style.transform !== 'none' || /paint|strict|content/u.test(style.contain);
      const isEscaped =
        position === 'fixed' || (position === 'absolute' && style.position === 'static');
      if ((isEscaped && !holdsAll) || ancestor.matches('html, body')) return false;
      position = style.position;
      return true;
    });
  }

  /** The part of a line that is on the screen, and the first box that cuts it. */
  function visiblePartOf(line: DOMRect, containers: readonly Element[]) {
    // A line's box is higher than its letters.
    const inset = line.height / 4;
    const area: [Span, Span] = [
      [line.left, line.right],
      [line.top + inset, line.bottom - inset],
    ];
    let cutBy: Element | undefined;
    let isLeftOut = false;
    const clip = (element: Element, box: Area, overflows: readonly Overflow[]) => {
      const wasVisible = area.every((span) => lengthOf(span) > 0);
      // A row may leave out whole items for which it has no room.
      isLeftOut ||=
        overflows[1] === 'cuts' &&
        line.top + inset >= box[1][1] &&
        getComputedStyle(element).flexWrap === 'wrap';
      for (const axis of [0, 1] as const) {
        if (overflows[axis] === 'visible') continue;
        const part = shared(area[axis], box[axis]);
        const isCut = lengthOf(area[axis]) - lengthOf(part) > TOLERANCE_PX;
        if (wasVisible && isCut && overflows[axis] === 'cuts') cutBy ??= element;
        area[axis] = part;
      }
    };
    for (const container of containers)
      clip(container, boxOf(container), [overflowOf(container, 0), overflowOf(container, 1)]);
    const page = document.documentElement;
    const screen = areaOf(new DOMRect(0, 0, page.clientWidth, page.clientHeight));
    clip(page, screen, ['cuts', page.scrollHeight > page.clientHeight ? 'scrolls' : 'cuts']);
    return { area, cutBy: isLeftOut ? undefined : cutBy };
  }

  function faultOfCut(element: Element, text: string, cutBy: Element) {
    if (cutBy === document.documentElement) return 'off the screen';
    const style = getComputedStyle(cutBy);
    const isClamped = style.webkitLineClamp !== 'none';
    if (style.textOverflow !== 'ellipsis' && !isClamped) return 'cut off';
    if (!titlesOf(element).some((title) => title.includes(text)))
      return 'shortened without a title';
    const share = isClamped
      ? cutBy.clientHeight / cutBy.scrollHeight
      : cutBy.clientWidth / cutBy.scrollWidth;
    // The ellipsis takes the place of one character.
    const left = Math.round(share * plain(cutBy.textContent).length) - 1;
    return left < CHARACTERS_LEFT_MIN ? 'shortened to a stub' : undefined;
  }

  /** Text that a script has shortened ends in an ellipsis, and its title continues. */
  function isStub(element: Element): boolean {
    const text = plain((element.closest('text') ?? element).textContent);
    const start = text.slice(0, -1);
    return (
      text.endsWith('…') &&
      start.length < CHARACTERS_LEFT_MIN &&
      titlesOf(element).some((title) => title.includes(start) && !title.includes(text))
    );
  }

  const faults = new Set<string>();
  const printed: { text: string; element: Element; area: Area; layer: Element | undefined }[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walker.nextNode() !== null) {
    const text = plain(walker.currentNode.nodeValue);
    const element = walker.currentNode.parentElement!;
    const isDrawn = (candidate: Element) =>
      candidate.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    if (text === '' || !isDrawn(element)) continue;
    const styles = ancestorsOf(element).map(
      (ancestor) => [ancestor, getComputedStyle(ancestor)] as const,
    );
    // Text for screen readers only.
    if (styles.some(([, { clipPath }]) => clipPath === 'inset(50%)')) continue;
    range.selectNodeContents(walker.currentNode);
    const lines = [...range.getClientRects()].filter(({ width }) => width > 0);
    const containers = containersOf(element);
    const parts = lines.map((line) => visiblePartOf(line, containers));
    const cutBy = parts.find((part) => part.cutBy !== undefined)?.cutBy;
    const fault = cutBy && faultOfCut(element, text, cutBy);
    if (fault !== undefined || (lines.length > 0 && isStub(element)))
      faults.add(`${fault ?? 'shortened to a stub'}: "${text.slice(0, 60)}" in ${nameOf(element)}`);
    const [layer] =
      styles.find(
        ([one, { position }]) => one.matches(OVERLAYS) || /fixed|sticky/u.test(position),
      ) ?? [];
    for (const { area } of parts)
      if (area.every((span) => lengthOf(span) > 0)) printed.push({ text, element, area, layer });
  }
  for (const [at, text] of printed.entries()) {
    for (const other of printed.slice(0, at)) {
      const overlaps = text.area.every(
        (span, axis) => lengthOf(shared(span, other.area[axis]!)) > TOLERANCE_PX,
      );
      if (overlaps && text.layer === other.layer && text.element !== other.element)
        faults.add(
          `overprinted: "${text.text.slice(0, 40)}" in ${nameOf(text.element)} and "${other.text.slice(0, 40)}" in ${nameOf(other.element)}`,
        );
    }
  }
  return [...faults];
}

export const illegibleTexts = (page: Page): Promise<string[]> => page.evaluate(findFaults);

/** A failure does not end the story, so that one run lists the faults of all screens. */
export async function expectLegible(page: Page, where: string): Promise<void> {
  const { width, height } = page.viewportSize()!;
  await expect
    .configure({ soft: true })
    .poll(() => illegibleTexts(page), { message: `${where} at ${width}×${height}` })
    .toEqual([]);
}
