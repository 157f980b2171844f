package io.understudy.node.spi;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The windows of a gateway program, for an operator. Any thread; a call takes seconds at most.
 *
 * <ul>
 *   <li>Input, by a press or by a viewer, needs the {@link Lease} immediately before it.
 *   <li>A program without a session takes none. The windows of a login take it only while {@link
 *       GatewayDriver#login} runs, which has a permit.
 *   <li>A window that would submit credentials or begin another login takes none: a permit is for
 *       one submission, and the node makes that itself.
 * </ul>
 */
public interface ProgramWindows {
  /**
   * An open window, without the contents of fields, account numbers and the user name.
   *
   * @param name changes with title, text and buttons, and is not used for another window
   * @param holdsOrders whether orders may wait until it is answered
   */
  record Window(
      String name, String title, String text, ImmutableList<String> buttons, boolean holdsOrders) {}

  /** Whether the node still leads as it did. Never blocks. */
  interface Lease {
    /** Why no input is allowed; empty if it is. */
    Optional<String> obstacle();
  }

  /** The newest first; a bounded number. */
  ImmutableList<Window> list() throws DriverException;

  /**
   * Presses a button of the window that has this name now.
   *
   * @param before gets the window before the program is asked
   * @return false if the program did not answer, and may still press it
   * @throws DriverException if nothing was pressed
   */
  boolean press(String name, String button, Lease lease, Consumer<Window> before)
      throws DriverException;

  /**
   * Begins a view; at most one at a time. While it is open, a login waits for the operator's
   * answers.
   *
   * @param ignored gets the reason when a viewer's input is dropped
   * @throws DriverException if no viewer could connect, for example without a VNC server
   */
  View view(Lease lease, Consumer<String> ignored) throws DriverException;

  /** Outlasts restarts of the program, which end its connections. */
  interface View extends AutoCloseable {
    /** Connects a viewer to the display. The caller closes the connection. */
    Connection connect() throws DriverException;

    @Override
    void close();
  }

  /**
   * VNC's protocol RFB 3.8 from the message ClientInit on. One thread may read while another one
   * writes.
   */
  interface Connection extends AutoCloseable {
    /** Waits for bytes for the viewer; negative when the connection has ended. */
    int read(ByteBuffer bytes) throws IOException;

    /**
     * Takes bytes from the viewer, in pieces of any size.
     *
     * @return how many keys and clicks reached the program
     */
    int write(ByteBuffer bytes) throws IOException;

    /** Ends a read or write that waits, too. */
    @Override
    void close();
  }
}
