import { useEffect, useState } from 'react';
import type { Finding, Rehearsal } from '../api/publishing';
import { rehearse } from '../api/publishing';
import { errorMessageOf } from '../controls/states';

/** One part of a rehearsal: a new case in one organisation. It has no answer until the host has run it. */
export interface Part {
  readonly answer: Rehearsal | undefined;
}

export interface Rehearsing {
  readonly parts: readonly Part[];
  readonly error: string | undefined;
  readonly retry: () => void;
}

/** Asks the host for one part after the other, so that the page can show progress. `id` is undefined while the draft cannot run. */
export function useRehearsal(id: string | undefined): Rehearsing {
  const [answers, setAnswers] = useState<Readonly<Record<number, Rehearsal>>>({});
  const [error, setError] = useState<string>();
  const parts = Array.from({ length: answers[0]?.places ?? 1 }, (_, place) => ({ answer: answers[place] }));
  const next = parts.findIndex((part) => part.answer === undefined);
  useEffect(() => {
    if (id === undefined || next < 0 || error !== undefined) return;
    rehearse(id, next).then(
      (answer) => setAnswers((before) => ({ ...before, [next]: answer })),
      (failure: unknown) => setError(errorMessageOf(failure)),
    );
  }, [id, next, error]);
  return { parts, error, retry: () => setError(undefined) };
}

export type PartFinding = Finding & { readonly part: Part };

export const isDeadEnd = (finding: Finding): boolean => finding.kind === 'dead-end';

/** Each finding once, with the first part that has it. Dead ends come first. */
export function findingsOf(parts: readonly Part[]): readonly PartFinding[] {
  const all = parts.flatMap((part) => part.answer?.findings.map((finding) => ({ ...finding, part })) ?? []);
  const sorted = [...all.filter(isDeadEnd), ...all.filter((finding) => !isDeadEnd(finding))];
  return sorted.filter((finding) => sorted.find((other) => other.text.vi === finding.text.vi) === finding);
}

/** The outcomes that no part has taken. */
export const unreachedIn = (parts: readonly Part[]): readonly string[] =>
  (parts[0]?.answer?.unreached ?? []).filter((outcome) =>
    parts.every((part) => part.answer?.unreached.includes(outcome) !== false),
  );

/** The new and changed steps that no part has reached. */
export const unreachedChangesIn = (parts: readonly Part[]): readonly string[] =>
  (parts[0]?.answer?.unreachedChanges ?? []).filter((step) =>
    parts.every((part) => part.answer?.unreachedChanges.includes(step) !== false),
  );
