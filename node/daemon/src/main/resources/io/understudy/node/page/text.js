// Elements, and how times, spans and the node's sentences are written. Text stays text: nothing is parsed as HTML.

const day = new Intl.DateTimeFormat("en-GB", {weekday: "short", day: "numeric", month: "short", year: "numeric"});
const shortDay = new Intl.DateTimeFormat("en-GB", {weekday: "short", day: "numeric", month: "short"});
const minutes = new Intl.DateTimeFormat("en-GB", {hour: "2-digit", minute: "2-digit"});
const seconds = new Intl.DateTimeFormat("en-GB", {hour: "2-digit", minute: "2-digit", second: "2-digit"});
const zoned = new Intl.DateTimeFormat("en-GB", {hour: "2-digit", timeZoneName: "short"});

/** What the node writes into its sentences: commands in backticks, and times in ISO 8601. */
const MARKED = /`([^`]+)`|(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)/;

const PROHIBITED = {halt: "Halt", logout: "Logout", pause: "Pause"};
const drawn = new WeakMap();

export const wholeDay = (at) => day.format(new Date(at));
export const clock = (at) => seconds.format(new Date(at));
export const zone = (at) => zoned.formatToParts(new Date(at)).find((part) => part.type === "timeZoneName").value;

/** By the clock of the node, which may differ from the browser's. */
export const now = () => Date.now() + now.ahead;
now.ahead = 0;

/** A time for readers: without the day when that is today, and always with the zone. */
export function moment(at, precise) {
  const date = new Date(at);
  const time = (precise ? seconds : minutes).format(date);
  return `${wholeDay(at) === wholeDay(now()) ? "" : `${shortDay.format(date)}, `}${time} ${zone(at)}`;
}

export function span(length) {
  if (length < 0.095) return `${Math.round(length * 1000)} ms`;
  if (length < 10) return `${length.toFixed(1)} s`;
  if (length < 120) return `${Math.round(length)} s`;
  if (length < 7200) return `${Math.round(length / 60)} min`;
  if (length < 172800) return `${Math.round(length / 3600)} h`;
  return `${Math.round(length / 86400)} days`;
}

/** The age of something that goes on, in whole seconds. */
export const age = (length) => (length < 120 ? `${Math.max(0, Math.floor(length))} s` : span(length));

export function make(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes || {})) {
    if (value !== null && value !== undefined && value !== false) element.setAttribute(name, value === true ? "" : value);
  }
  element.append(...children.filter((child) => child !== null && child !== ""));
  return element;
}

export const mark = () => make("span", {class: "mark", "aria-hidden": "true"});

/** A time whose age is kept up to date. */
export const since = (at, prefix) => make("time", {datetime: at, "data-age": prefix, title: moment(at, true)}, prefix + age((now() - Date.parse(at)) / 1000));

/** A sentence of the node, its commands set as such and its times by the reader's clock. */
export function prose(sentence, precise) {
  // Behind each piece of plain text stand the command and the time that ended it, one of them undefined.
  return sentence.split(MARKED).map((part, i) => {
    if (!part || i % 3 === 0) return part || "";
    return i % 3 === 1 ? make("code", {}, part) : make("time", {datetime: part}, moment(part, precise));
  });
}

/** An operator's halt, logout or pause, which may not have reached the leader. The reason stays as it was written. */
export function prohibition({command, operator, reason, at, until}) {
  const given = `${PROHIBITED[command]} by ${operator} at ${moment(at)}${until ? `, until ${moment(until)}` : ""}`;
  return make("p", {class: "prohibition"}, given, ...(reason ? [": ", make("strong", {}, reason)] : []));
}

export function button(label, action, look) {
  const element = make("button", {type: "button", class: look}, label);
  element.addEventListener("click", action);
  return element;
}

/**
 * Draws an element's content only if the facts have changed, since a control that is replaced under
 * the thumb loses the tap. The keyboard stays on the control of the same name.
 */
export function redraw(element, facts, content) {
  // A time of today is written with its day tomorrow.
  const key = JSON.stringify([facts, wholeDay(now())]);
  if (drawn.get(element) === key) return false;
  drawn.set(element, key);
  const focused = element !== document.activeElement && element.contains(document.activeElement) && document.activeElement;
  element.replaceChildren(...content());
  if (focused) {
    const same = [...element.querySelectorAll(focused.tagName)].find((each) => each.textContent === focused.textContent);
    (same ?? element.closest("dialog") ?? document.getElementById("main")).focus({preventScroll: true});
  }
  return true;
}

/** Shows the items, or what is said where there are none. */
export function list(items, empty, element) {
  element.replaceChildren(...items);
  element.hidden = items.length === 0;
  if (empty) empty.hidden = items.length > 0;
}

export function set(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
