package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import java.nio.file.Path;
import java.util.Optional;

/** How the stand-in of a gateway program is installed on a node, and how a node is told of it. */
interface GatewayProgram {
  /** Its folder among the files of a node. */
  String folder();

  /** The class that its process runs, which its command line shows; empty without a process. */
  Optional<String> mainClass();

  /**
   * What installs it.
   *
   * @param name by which the broker knows the programs of the node
   * @return the installer's class, then its arguments
   */
  ImmutableList<String> installer(Path directory, String name, SimulatedBroker broker);

  /** The key of a gateway that takes the simulated broker's address, in both kinds of file. */
  String brokerKey();

  /**
   * Points the driver's section of a gateway's configuration at the installed stand-in.
   *
   * @param directory where it is installed
   * @param gateway the gateway's number, from 0
   */
  void locate(YamlTree section, Path directory, LabNode.Endpoints endpoints, int gateway);
}
