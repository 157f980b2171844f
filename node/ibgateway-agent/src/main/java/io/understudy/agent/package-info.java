/**
 * A Java agent inside the JVM of IB Gateway: the eyes and hands of the daemon's driver {@code
 * ib-gateway}.
 *
 * <p>Loaded with {@code -javaagent:understudy-gateway-agent.jar=SOCKET}. It scans the program's
 * windows, recognises them by the table in {@link io.understudy.agent.WindowKind}, reports them,
 * answers those that need no decision, and does what the daemon asks. It never clicks in a window
 * that it does not know. IBKR's program was not available in development: titles, captions and
 * components come from reports and sources of other tools, and nothing here was verified against
 * it.
 *
 * <h2>Connection</h2>
 *
 * <p>The daemon listens on a Unix socket in a directory that only its own user may enter, and the
 * agent connects once, at the start. Java has such sockets from version 16 on; in an older one the
 * agent connects through a {@link io.understudy.agent.Bridge}. When the connection ends, the agent
 * closes the program.
 *
 * <h2>Lines</h2>
 *
 * <p>Each message is a line in UTF-8, its fields separated by tabs. Within a field, {@code \t},
 * {@code \n}, {@code \r} and {@code \\} stand for tab, line feed, carriage return and backslash.
 *
 * <table>
 * <caption>From the agent</caption>
 * <tr><td>{@code hello VERSION JAVA}<td>first line; the version of this protocol, and of Java
 * <tr><td>{@code renew STAMP}<td>asks for the lease; the stamp is a time of the agent's own clock
 * <tr><td>{@code window ID KIND TITLE TEXT ENTRIES}<td>a window appeared or changed; the entries of
 *     a list of second factors or the buttons of an unknown window, one a line
 * <tr><td>{@code gone ID}<td>the window has disappeared
 * <tr><td>{@code pressed ID CAPTION}<td>the agent has answered the window by itself
 * <tr><td>{@code unknown ID COMPONENTS}<td>what an unknown window consists of, without field values
 * <tr><td>{@code frozen SECONDS}<td>the program's event thread does nothing; 0 when it works again
 * <tr><td>{@code closing REASON}<td>the agent closes the program
 * <tr><td>{@code done REQUEST VALUE}<td>the request was carried out
 * <tr><td>{@code refused REQUEST SENTENCE}<td>the request was not carried out, and why
 * </table>
 *
 * <table>
 * <caption>From the daemon</caption>
 * <tr><td>{@code lease STAMP EPOCH ACT END}<td>what is left of the node's lease, in milliseconds
 *     from the stamp: after ACT a program with a session begins to close, and after END it is gone.
 *     Clicks need the epoch, which is 0 while the node may not act
 * <tr><td>{@code fill REQUEST EPOCH MODE USER PASSWORD}<td>fills in the login form; {@code live} or
 *     {@code paper}
 * <tr><td>{@code submit REQUEST EPOCH}<td>clicks its button
 * <tr><td>{@code forget REQUEST}<td>empties its fields
 * <tr><td>{@code device REQUEST EPOCH NAME}<td>chooses a second factor from the list
 * <tr><td>{@code code REQUEST EPOCH CODE}<td>types a one-time code and confirms it
 * <tr><td>{@code choose REQUEST EPOCH KIND CHOICE}<td>answers a window that needs a decision, with
 *     one of the choices of its kind
 * <tr><td>{@code configure REQUEST EPOCH PAGE KIND CAPTION VALUE ...}<td>sets controls of the
 *     configuration, four fields for each, and answers with the values that they had, one a line,
 *     or {@code ?}. A {@code box} without a value is only read; a {@code field} is set, and an
 *     {@code empty-field} only if it is empty
 * <tr><td>{@code close REQUEST}<td>closes the program as an operator would
 * <tr><td>{@code picture REQUEST}<td>answers with a PNG of all windows in Base64, without the
 *     contents of fields
 * <tr><td>{@code windows REQUEST}<td>answers with the list of {@link
 *     io.understudy.agent.OpenWindows}
 * <tr><td>{@code press REQUEST NAME CAPTION}<td>presses a button of that list for an operator
 * <tr><td>{@code describe REQUEST}<td>answers with the components of all windows
 * </table>
 *
 * <h2>The right to act</h2>
 *
 * <p>Whatever acts for the leader names an epoch and needs a lease of that epoch at the moment of
 * the click. The lease counts from when the agent asked for it, so a message that was late gives no
 * more time. Once credentials were submitted, a lease that runs out closes the program, and what is
 * left of it at the lease's end is killed. A program that is started with the system property
 * {@code restart} logs in by itself, so the agent lets it begin only with a lease. When it closes
 * without the daemon, a file beside the socket, {@code closing}, tells the undertaker how long that
 * may take.
 *
 * <p>Passwords and codes arrive only in these requests, and the arrays that held them are
 * overwritten. Swing's fields take strings, which stay in memory until they are collected.
 */
@NullMarked
package io.understudy.agent;
