/** Small CSV files that a page hands to its user. */

import { language } from "../i18n/translate.ts";
import { saveFile } from "./saveFile.ts";

/** Spreadsheets expect semicolons where numbers have a decimal comma, and take a leading sign for a formula. */
export function saveCsv(name: string, rows: string[][]): void {
  const separator = new Intl.NumberFormat(language.peek()).format(0.5).includes(",") ? ";" : ",";
  const cell = (text: string) => {
    const safe = text.replace(/^[=+@-]/, "'$&");
    return /[",;\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
  };
  saveFile(`\ufeff${rows.map((row) => `${row.map(cell).join(separator)}\r\n`).join("")}`, name);
}

export const savePasswords = (passwords: { name: string; password: string }[]): void =>
  saveCsv("passwords.csv", [["name", "password"], ...passwords.map(({ name, password }) => [name, password])]);
