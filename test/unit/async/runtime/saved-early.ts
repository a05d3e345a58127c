// A module that is loaded before Holds, and so saves the real functions.
export const realSetTimeout = setTimeout;
export const realRandomValues = crypto.getRandomValues.bind(crypto);
