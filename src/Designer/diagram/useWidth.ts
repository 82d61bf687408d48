import type { RefCallback } from 'react';
import { useCallback, useState } from 'react';

/** Room for a scroll bar. It is always left free, so that the diagram stays in place when one appears. */
const ScrollBar = 16;

/** The width that a diagram may take in an element, and the `ref` for that element. */
export function useWidth(): readonly [number, RefCallback<HTMLElement>] {
  const [width, setWidth] = useState(innerWidth);
  const observe = useCallback((element: HTMLElement) => {
    const measure = (): void => setWidth(element.offsetWidth);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [width - ScrollBar, observe];
}
