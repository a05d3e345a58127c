export const MAX_FILE_MEGABYTES: number;
