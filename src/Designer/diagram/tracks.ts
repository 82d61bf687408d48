/** A straight piece of an arrow in a gutter or a channel. Its ends are positions in the grid. */
export interface Piece {
  /** The gutter or channel. */
  readonly corridor: number;
  readonly from: number;
  readonly to: number;
  /** Pieces with the same key belong to arrows that leave one card or reach one card. They run together. */
  readonly key: string;
}

const overlap = (a: Piece, b: Piece): boolean =>
  Math.min(a.from, a.to) <= Math.max(b.from, b.to) && Math.min(b.from, b.to) <= Math.max(a.from, a.to);

/** Gives each piece the first track of its corridor on which it meets no other arrow. Short pieces choose first, so fewer lines cross. */
export function tracksOf(pieces: readonly Piece[]): ReadonlyMap<Piece, number> {
  const bundles = [...new Set(pieces.map(({ corridor, key }) => `${corridor} ${key}`))].map((name) =>
    pieces.filter(({ corridor, key }) => `${corridor} ${key}` === name),
  );
  const lengthOf = (bundle: readonly Piece[]): number => Math.max(...bundle.map(({ from, to }) => Math.abs(to - from)));
  const tracks = new Map<Piece, number>();
  for (const bundle of bundles.toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const met = [...tracks].filter(([other]) =>
      bundle.some((piece) => piece.corridor === other.corridor && overlap(piece, other)),
    );
    let track = 0;
    while (met.some(([, taken]) => taken === track)) track++;
    for (const piece of bundle) tracks.set(piece, track);
  }
  return tracks;
}
