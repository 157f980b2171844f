package io.understudy.node.driver.zookeeper;

import com.google.common.collect.ImmutableMap;
import java.util.List;

/**
 * The answer to one request for many paths. A path that does not exist is left out.
 *
 * @param children the names below each path that was listed
 * @param values by path
 */
record Reading(
    ImmutableMap<String, List<String>> children, ImmutableMap<String, StoredValue> values) {}
