// Finds the editable passages of a paper's template, and changes them without touching the markup around them.

/** A heading, paragraph, list item or table cell of a template. */
export interface Passage {
  readonly tag: string;
  readonly content: string;
  /** Where its opening tag and its content begin, and where its closing tag ends. */
  readonly start: number;
  readonly contentStart: number;
  readonly end: number;
}

const BlockTag = String.raw`h\d|p|li|t[dh]`;
const OpeningTag = String.raw`(?<opening><(?<tag>${BlockTag})\b[^<>]*>)`;
const ContentWithoutBlocks = String.raw`(?<content>(?:(?!<(?:${BlockTag})\b)[^])*?)`;
/** Matches only the innermost blocks: a table cell that holds paragraphs is not a passage. */
const InnermostBlock = new RegExp(String.raw`${OpeningTag}${ContentWithoutBlocks}</\k<tag>>`, 'g');

export const passagesOf = (html: string): readonly Passage[] =>
  [...html.matchAll(InnermostBlock)].map((match) => {
    const { opening = '', tag = '', content = '' } = match.groups ?? {};
    return {
      tag,
      content,
      start: match.index,
      contentStart: match.index + opening.length,
      end: match.index + match[0].length,
    };
  });

export const withContent = (html: string, passage: Passage, content: string): string =>
  html.slice(0, passage.contentStart) + content + html.slice(passage.contentStart + passage.content.length);

export const withPassageAfter = (html: string, { tag, end }: Passage): string =>
  `${html.slice(0, end)}\n<${tag}></${tag}>${html.slice(end)}`;

export const withoutPassage = (html: string, { start, end }: Passage): string => html.slice(0, start) + html.slice(end);
