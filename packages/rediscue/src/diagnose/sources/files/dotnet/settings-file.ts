const name = /(?:^|\/)appsettings(?:\.([\w-]+))?\.json$/i;

export const isSettingsFile = (path: string): boolean => name.test(path);

/** The environment that a settings file is for; null for all, and for other files. */
export const environmentOfFile = (path: string): string | null => name.exec(path)?.[1]?.toLowerCase() ?? null;
