import { useEffect, useState } from 'react';
import { openDraft } from '../api/definitions';
import type { JsonObject } from '../model/json';
import { objectsOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf } from '../model/workflow';

const drawings = new Map<string, Promise<Workflow | undefined>>();

function drawn(procedure: string): Promise<Workflow | undefined> {
  const known =
    drawings.get(procedure) ??
    openDraft(procedure, 'Published').then(
      ({ workflow }) => workflow,
      () => {
        drawings.delete(procedure);
        return undefined;
      },
    );
  drawings.set(procedure, known);
  return known;
}

/** Loads the drawings of published procedures. It leaves out those that fail to load. */
export function useDrawn(procedures: readonly string[]): {
  readonly found: readonly Workflow[];
  readonly isLoading: boolean;
} {
  const [found, setFound] = useState<readonly Workflow[]>([]);
  const [answered, setAnswered] = useState('');
  const names = procedures.join(' ');
  useEffect(() => {
    let left = false;
    if (names !== '')
      void Promise.all(names.split(' ').map(drawn)).then((all) => {
        const there = all.filter((each) => each !== undefined);
        if (left) return;
        if (there.length > 0) setFound(there);
        setAnswered(names);
      });
    return () => {
      left = true;
    };
  }, [names]);
  return { found, isLoading: names !== '' && answered !== names };
}

/** The form with which cases of a procedure begin. */
export function firstFormOf(workflow: Workflow, kinds: Kinds): readonly JsonObject[] {
  const onwards = (from: string): string | undefined =>
    connectionsOf(workflow).find((line) => line.source.activity === from)?.target.activity;
  const met = new Set<string>();
  for (
    let id = activitiesOf(workflow).find((each) => each.type === 'Elsa.Start')?.id;
    id !== undefined && !met.has(id);
    id = onwards(id)
  ) {
    met.add(id);
    const activity = activityOf(workflow, id);
    if (activity !== undefined && kinds.get(activity.type)?.isHuman === true) return objectsOf(activity['fields']);
  }
  return [];
}
