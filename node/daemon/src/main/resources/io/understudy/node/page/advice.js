// The node writes its advice for a terminal. Where the operator has a button for a command, that takes its place.
import {offerButton} from "./act.js";
import {pageLink} from "./links.js";
import {offers} from "./offers.js";
import {make, prose} from "./text.js";

const COMMAND = /[`']understudy ([^`']+?)(?: -g ([a-z0-9-]+))?[`']/;
/** A command with other options does something that no button does. */
const PATHS = [
  [/^halt$/, "halt"], [/^unhalt$/, "unhalt"], [/^login$/, "authenticate"], [/^logout$/, "logout"], [/^unlock$/, "unlock"],
  [/^failover$/, "failover"], [/^failover --to \S+ --force$/, "takeover"], [/^engine start$/, "start-engine"], [/^reconcile --accept ID$/, "accept"],
];

/** The words before a command, as they must be before a button. */
const leadIn = (text) => text.replace(/\brun(s?) $/, "use$1 ").replace(/(?:"[^"]+" )?on the status page,? or (with )?$/, "$1");

function control(command, gateway) {
  const path = PATHS.find(([pattern]) => pattern.test(command))?.[1];
  const [offer, another] = offers(gateway).filter((each) => each.path === path);
  if (!offer) return null;
  if (offer.on) return pageLink(offer.on, `“${offer.label}” on the page of node ${offer.on.node}`, null);
  return another ? make("strong", {}, `“${offer.label}”`) : offerButton(offer, offer.label, "inline");
}

/** A sentence of the node about that gateway. */
export function advised(sentence, gateway) {
  const found = COMMAND.exec(sentence);
  if (!found) return prose(sentence, true);
  const [whole, command, named] = found;
  const [before, after] = [sentence.slice(0, found.index), sentence.slice(found.index + whole.length)];
  const instead = control(command, named ?? gateway);
  return [...prose(instead ? leadIn(before) : before, true), instead ?? make("code", {}, whole.slice(1, -1)), ...advised(after, gateway)];
}
