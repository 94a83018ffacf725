// Finds and reads the students' files, whose names and contents can be anything.

import { closeSync, constants, fstatSync, lstatSync, openSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

/** The editor's limit on the size of a solution. */
export const CODE_BYTES_MAX = 100_000;

/**
 * Lists all that is in a folder and its subfolders, except for hidden files. It follows no symbolic link.
 * @param {string} folder
 * @returns {string[]}
 */
function listFiles(folder, prefix = "") {
  const entries = readdirSync(join(folder, prefix), { withFileTypes: true }).filter(({ name }) => !name.startsWith("."));
  return entries.flatMap((entry) => (entry.isDirectory() ? listFiles(folder, `${prefix}${entry.name}/`) : prefix + entry.name));
}

/**
 * Decodes UTF-8, or else UTF-16 with a byte order mark, which Notepad and Windows PowerShell can write.
 * @param {Buffer} bytes
 */
function decode(bytes) {
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)] ?? "utf-8";
  return new TextDecoder(encoding).decode(bytes);
}

/**
 * Reads a solution, which must be a regular file: a link could lead to the teacher's solution, and a named pipe may never end.
 * @param {string} path
 */
export function readSolution(path) {
  const irregular = new Error("it is a link or a special file, and only regular files are graded.");
  if (!lstatSync(path).isFile()) throw irregular;
  // The file may be replaced at any moment, so it is checked again once it is open.
  const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const stats = fstatSync(file);
    if (!stats.isFile()) throw irregular;
    return stats.size > CODE_BYTES_MAX ? undefined : decode(readFileSync(file));
  } finally {
    closeSync(file);
  }
}

/**
 * Lists the solutions in a folder, and reports the other files.
 * @param {string} folder
 */
export function findSolutions(folder) {
  const files = listFiles(folder).sort();
  const solutions = [];
  for (const name of files) {
    if (/\.js$/i.test(name)) solutions.push(name);
    else console.error(`skipped ${printable(name)}: not a .js file or a regular folder`);
  }
  if (solutions.length === 0) throw new Error(`${folder} has no .js files`);
  return solutions;
}

/**
 * Students choose their files' names, so a name must not send control characters to the terminal.
 * @param {string} text
 */
export const printable = (text) => text.replace(/\p{Cc}/gu, "?");
