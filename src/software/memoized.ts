/** The default cache size, which bounds memory use in a long-running process. */
const MOST = 50_000;

/** Memoizes a pure function of a string. Many rules look up the same images, and most objects share label keys. */
export function memoized<T>(compute: (text: string) => T, most = MOST): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    if (!results.has(text)) {
      if (results.size >= most) results.clear();
      results.set(text, compute(text));
    }
    return results.get(text)!;
  };
}
