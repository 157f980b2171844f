// Follows the node by server-sent events, and connects again whenever they stop.
import {changed, heard, known, LOST_AFTER_MILLIS} from "./known.js";

const PAUSE_MILLIS = 1000;
/** On a slow line or a busy node, a shorter wait would end each stream before its first event. */
const FIRST_EVENT_MAX_MILLIS = 20000;
/** What a browser keeps for one host. */
const IDLE_CONNECTIONS_MAX = 6;

/** After a power cut no reset arrives, and the browser would wait on the dead connection permanently. */
export function follow() {
  const stream = new EventSource("/events");
  let silence = setTimeout(giveUp, FIRST_EVENT_MAX_MILLIS, IDLE_CONNECTIONS_MAX);
  for (const name of ["picture", "timeline", "pulse"]) {
    stream.addEventListener(name, (event) => {
      clearTimeout(silence);
      silence = setTimeout(giveUp, LOST_AFTER_MILLIS, IDLE_CONNECTIONS_MAX);
      known[name] = JSON.parse(event.data);
      if (name !== "timeline") heard(known[name]);
      changed();
    });
  }
  stream.addEventListener("error", () => giveUp(1));

  function giveUp(probes) {
    clearTimeout(silence);
    stream.close();
    setTimeout(again, PAUSE_MILLIS, probes);
  }
}

/**
 * A stream does not say why it has ended: the viewer is signed out, or the node is not there. After a
 * silence, the idle connections are dead too. A probe that times out closes one, before a halt is sent on it.
 */
async function again(probes) {
  const probe = () => fetch("/status.json", {method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(LOST_AFTER_MILLIS)}).catch(() => null);
  const answers = await Promise.all(Array.from({length: probes}, probe));
  if (answers.some((answer) => answer?.status === 401)) location.reload();
  else follow();
}
