import { useEffect, useState } from 'react';
import { openDraft } from '../api/definitions';
import { firstStepOf } from '../model/follow';
import type { JsonObject } from '../model/json';
import { objectsOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import type { Workflow } from '../model/workflow';

const None: readonly Workflow[] = [];
const cache = new Map<string, Promise<Workflow | undefined>>();

function loadPublished(procedure: string): Promise<Workflow | undefined> {
  const request =
    cache.get(procedure) ??
    openDraft(procedure, 'Published').then(
      ({ workflow }) => workflow,
      () => {
        cache.delete(procedure);
        return undefined;
      },
    );
  cache.set(procedure, request);
  return request;
}

/** Loads the workflows of published procedures. It leaves out those that fail to load. */
export function usePublishedWorkflows(procedures: readonly string[]): {
  readonly found: readonly Workflow[];
  readonly isLoading: boolean;
} {
  const [found, setFound] = useState(None);
  const [loadedNames, setLoadedNames] = useState('');
  const names = procedures.join(' ');
  useEffect(() => {
    let isCancelled = false;
    if (names !== '')
      void Promise.all(names.split(' ').map(loadPublished)).then((all) => {
        const loaded = all.filter((workflow) => workflow !== undefined);
        if (isCancelled) return;
        setFound(loaded.length > 0 ? loaded : None);
        setLoadedNames(names);
      });
    return () => {
      isCancelled = true;
    };
  }, [names]);
  return { found: names === '' ? None : found, isLoading: names !== '' && loadedNames !== names };
}

/** The form with which cases of a procedure begin. */
export function firstFormOf(workflow: Workflow, kinds: Kinds): readonly JsonObject[] {
  const first = firstStepOf(workflow, (step) => kinds.get(step.type)?.isHuman === true);
  return objectsOf(first?.['fields']);
}
