export const isolation = 'serializable';
