// The operator's pass. It arrives in the fragment of the address, which no server sees, and stays in this origin's storage.
import {prose} from "./text.js";

const KEY = "understudy-pass";
const PREFIX = "pass1.";
const signIn = document.querySelector(".sign-in form");
const offered = location.hash.startsWith(`#${PREFIX}`) ? location.hash.slice(1) : null;
if (offered) history.replaceState(null, "", "/");
addEventListener("hashchange", () => location.hash.startsWith(`#${PREFIX}`) && location.reload());
// Another tab has signed out.
addEventListener("storage", (event) => event.key === KEY && !event.newValue && !signIn && location.reload());

/** A browser that refuses all storage throws here; it still shows the page to a certificate. */
export function pass() {
  try {
    return localStorage.getItem(KEY);
  } catch {
    return null;
  }
}

export const forget = () => localStorage.removeItem(KEY);

export async function call(path, body, key = pass()) {
  const headers = key ? {Authorization: `Bearer ${key}`} : {};
  const post = body ? {method: "POST", body: JSON.stringify(body), headers: {...headers, "Content-Type": "application/json"}} : {headers};
  const response = await fetch(path, {...post, cache: "no-store", signal: AbortSignal.timeout(15000)});
  return {status: response.status, ...await response.json()};
}

/** A new pass replaces the old one only when the node has accepted it. Returns what went wrong. */
async function visit(key) {
  const {status, error} = await call("/api/visit", {}, key);
  if (error) {
    if (status === 401 && key === pass()) forget();
    return error.message;
  }
  localStorage.setItem(KEY, key);
  if (!signIn) return "";
  if (!await admitted()) return "This browser refuses the page's cookie: allow cookies for this address";
  goOn();
  return "";
}

const admitted = async () => (await fetch("/status.json", {method: "HEAD"})).ok;

/** From the form to the page that was asked for. At the same address, a browser would only scroll to the heading. */
function goOn() {
  const wanted = signIn.elements.next.value + location.hash;
  history.replaceState(null, "", "/sign-in");
  location.replace(wanted);
}

async function enter(key) {
  if (!key) return;
  const sentence = signIn ? document.getElementById("sentence") : document.getElementById("pass-hint");
  if (signIn) {
    signIn.hidden = true;
    sentence.textContent = "Checking the pass";
  }
  const problem = await visit(key).catch(() => "The node did not answer: open the page again");
  if (!problem) return;
  sentence.replaceChildren(...prose(problem));
  if (signIn) signIn.hidden = false;
  else sentence.scrollIntoView();
}

// A password manager can keep the pass for a browser that has lost it.
signIn?.addEventListener("submit", (event) => {
  // The browser carries the link's anchor through the redirect.
  signIn.action = `/sign-in${location.hash}`;
  const typed = signIn.elements.token.value.trim().split("#").pop();
  if (!typed.startsWith(PREFIX)) return;
  event.preventDefault();
  enter(typed);
});

// A link from another site, such as a mail or another node's page, comes without the cookie. Requests of this page have it.
if (signIn && !offered && !pass()) admitted().then((yes) => yes && goOn(), () => {});

export const entered = enter(offered || (signIn && pass()));
