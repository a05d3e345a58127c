// @ts-check

/** The size of the largest trace that is written, and of the largest file that is read whole. */
export const MAX_FILE_MEGABYTES = 256;
