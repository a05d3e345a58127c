/** Types for the parser with which `edn.ts` reads Jepsen histories. The package ships them, but not where the compiler looks. */
declare module '@nextjournal/lezer-clojure' {
  export const parser: import('@lezer/common').Parser;
}
