// Links to the pages of the other nodes.
import {gatewayOf, known, lost} from "./known.js";
import {pass} from "./pass.js";
import {make} from "./text.js";

export const pageOf = (node) => known.picture.pages.find((page) => page.node === node);

/** The pass goes along with a tap, but is not in a link that somebody may copy. */
export function pageLink({node, address}, label = `Page of node ${node}`, look = "button") {
  const link = make("a", {href: `https://${address}/`, class: look}, label);
  link.addEventListener("click", (event) => {
    if (!pass()) return;
    event.preventDefault();
    location.assign(`${link.href}#${pass()}`);
  });
  return link;
}

/** The pages that know more than this one about a critical headline, or that can act on it. */
export function pagesFor({gateway: id, level}) {
  const {pages, stale} = known.picture;
  if (lost() || stale) return pages;
  if (level !== "CRITICAL") return [];
  const {leader, heldBy} = gatewayOf(id);
  return pages.filter(({node, answers}) => node === leader || (node === heldBy && answers));
}
