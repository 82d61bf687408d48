export interface Font {
  readonly size: number;
  readonly weight: number;
}

export const NameFont: Font = { size: 12, weight: 600 };
export const SmallFont: Font = { size: 11, weight: 400 };
export const LineHeight = 14;

export const fontFamily = getComputedStyle(document.body).fontFamily;

/** An exported picture cannot load the page's font, so a text must also fit in the fallback font. */
const families = [fontFamily, fontFamily.replace(/^[^,]*,/, '')];

/** Relative to the size of the font. It is used when there is no canvas to measure text with. */
const AverageLetterWidth = 0.55;
const ruler = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');
const widths = new Map<string, number>();

export function widthOf(text: string, { size, weight }: Font): number {
  if (ruler === null) return text.length * size * AverageLetterWidth;
  const key = `${weight} ${size} ${text}`;
  let width = widths.get(key);
  if (width === undefined) {
    width = 0;
    for (const family of families) {
      ruler.font = `${weight} ${size}px ${family}`;
      width = Math.max(width, ruler.measureText(text).width);
    }
    widths.set(key, width);
  }
  return width;
}

/** Breaks a text into lines that fit a width. With more than `maxLines`, the last one ends in an ellipsis. */
export function wrapped(
  text: string,
  font: Font,
  width: number,
  maxLines = Infinity,
  firstIndent = 0,
): readonly string[] {
  const lines: string[] = [];
  let rest = text.trim().replace(/[ \t\r\n]+/g, ' ');
  for (let room = width - firstIndent; widthOf(rest, font) > room; room = width) {
    const isLast = lines.length + 1 === maxLines;
    const length = lettersWithin(rest, font, isLast ? room - widthOf('…', font) : room);
    if (isLast) return [...lines, `${rest.slice(0, length).trimEnd()}…`];
    const space = rest.lastIndexOf(' ', length);
    const end = space > 0 ? space : length;
    lines.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return rest === '' ? lines : [...lines, rest];
}

function lettersWithin(text: string, font: Font, width: number): number {
  let length = 1;
  while (length < text.length && widthOf(text.slice(0, length + 1), font) <= width) length++;
  return length;
}
