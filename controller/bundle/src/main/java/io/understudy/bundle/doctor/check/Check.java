package io.understudy.bundle.doctor.check;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.machine.Machine;

/**
 * Compares one aspect of a host with its manifest. It uses nothing but the machine's answers, so
 * the same answers give the same findings. Healthy results are findings too.
 */
interface Check {

  ImmutableList<Finding> findings(HostManifest manifest, Machine machine);
}
