import { behaviour, invariant, type Spec, spec, system } from '../../../../checker/index.ts';

const page = system({
  name: 'page',
  define: () =>
    behaviour(
      { html: '' },
      { open: ({ html }) => html === '' && { html: '<!-- <script> </script> \u202e' } },
    ),
});

/** A spec whose strings would close the HTML of a report, or reverse its writing direction. */
export const pageSpec: Spec = spec(page, {
  about: 'a page with open tags',
  properties: [invariant('nothing is open', ({ html }) => html === '')],
});
