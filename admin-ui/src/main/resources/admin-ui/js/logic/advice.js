// Adapts the server's messages, which are written for every client.

/** A command or an option of the CLI. */
const CLI = /(^|[\s'(])(latchkey [a-z]|--[a-z])/;

/** Removes the advice that applies only to the CLI. The first clause states the problem, so it always stays. @param {string} message */
export function withoutCliAdvice(message) {
  const [problem, ...clauses] = message.replace(/ \((CLI: |latchkey )[^)]*\)/g, '').split(/(?=; |\. )/);
  return problem + clauses.filter(clause => !CLI.test(clause)).join('');
}
