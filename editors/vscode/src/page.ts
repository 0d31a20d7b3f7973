// Prepares an HTML report from swarm-plan for display in a webview.

/**
 * Returns the page with a Content Security Policy that allows its own script but no other scripts,
 * requests, forms or frames. Colors follow the editor's theme instead of the system's.
 */
export function page(html: string, nonce: string, dark: boolean): string {
  const policy = [
    "default-src 'none'",
    `script-src 'nonce-${nonce}'`,
    `style-src-elem 'nonce-${nonce}'`,
    "style-src-attr 'unsafe-inline'",
    "img-src data:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
  const meta = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
  const own = /<meta http-equiv="Content-Security-Policy"[^>]*>/;
  const head = own.test(html) ? html.replace(own, () => meta) : html.replace(/<head[^>]*>/, (it) => it + meta);
  if (!head.includes(meta)) throw new Error("the output of the program is not a valid page");
  const first = head.indexOf("<style>");
  const end = head.indexOf("</style>");
  const styled = first < 0 || end < first ? head : head.slice(0, first) + style(head.slice(first, end), nonce, dark) + head.slice(end);
  // Only the last script is swarm-plan's own. A script injected through a name in the stack gets no nonce.
  const last = styled.lastIndexOf("<script>");
  return last < 0 ? styled : `${styled.slice(0, last)}<script nonce="${nonce}">${styled.slice(last + "<script>".length)}`;
}

function style(text: string, nonce: string, dark: boolean): string {
  return text
    .replace("<style>", `<style nonce="${nonce}">`)
    .replaceAll("(prefers-color-scheme: dark)", dark ? "all" : "not all")
    .replaceAll("(prefers-color-scheme: light)", dark ? "not all" : "all")
    .replaceAll(/color-scheme:\s*light dark/g, `color-scheme: ${dark ? "dark" : "light"}`);
}

/** Whether a report is a page that is worth showing. One of `plan` has only errors if Docker rejects every stack. */
export function hasReport(html: string): boolean {
  return /^\s*<!doctype html>/i.test(html) && !html.includes('id="data">[]</script>');
}

/** Encodes random bytes as a nonce for the Content Security Policy. */
export function nonce(random: Uint8Array): string {
  return Buffer.from(random).toString("hex");
}
