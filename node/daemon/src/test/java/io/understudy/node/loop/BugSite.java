package io.understudy.node.loop;

import io.understudy.node.testing.PlantedBug;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;

/** Lets one method of a driver throw. Any thread. */
final class BugSite {
  private volatile String planted = "";

  void plantIn(String method) {
    planted = method;
  }

  void remove() {
    planted = "";
  }

  /** That driver, with the bug. */
  <T> T around(Class<T> type, T driver) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              if (method.getName().equals(planted)) {
                throw new PlantedBug();
              }
              try {
                return method.invoke(driver, arguments);
              } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
              }
            }));
  }
}
