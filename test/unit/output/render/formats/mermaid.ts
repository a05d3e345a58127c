import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';

interface Mermaid {
  initialize(settings: object): void;
  parse(text: string): Promise<{ readonly diagramType: string }>;
  readonly mermaidAPI: {
    getDiagramFromText(text: string): Promise<{
      readonly db: { getMessages(): readonly { readonly message: string }[] };
    }>;
  };
}

/** The build of Mermaid for browsers in one script, which parses without one. */
export const mermaid: Mermaid = runInThisContext(
  `${readFileSync('node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js', 'utf8')}; mermaid`,
);
// Until this call or the first `parse`, Mermaid knows no type of diagram.
mermaid.initialize({});

/**
 * The type of a diagram. @throws Error if Mermaid cannot parse it. Adds an explicit `nowrap` to texts: without it Mermaid copies its whole
 * configuration for each text, which takes most of the time.
 */
export const typeOf = async (text: string): Promise<string> =>
  (await mermaid.parse(text.replaceAll(/^ +(Note over )?p\S+: /gm, '$&nowrap:'))).diagramType;
