/** The server advises keeping each secret in a file. That needs a shell, so the console shows a note instead of a warning. */

import type { Finding } from "./api.ts";

export const isPlainSecret = ({ message }: Finding): boolean => message.startsWith("this secret is stored and exported in plain");

export const withoutPlainSecrets = (warnings: Finding[]): Finding[] => warnings.filter((warning) => !isPlainSecret(warning));
